package io.usher.core.power;

import static io.usher.core.model.power.PowerState.ABSENT;
import static io.usher.core.model.power.PowerState.DELETING;
import static io.usher.core.model.power.PowerState.OFF;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.Refusal;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.security.UserName;
import io.usher.core.state.StateImage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Machines that may have somebody's files, while drivers work. */
class KeptMachinesTest {

    private Farm farm = new Farm();

    private void pool(String settings, String power) {
        farm.templatePool("lab", 2, settings, "stopDelay=60s " + power).settle().settle();
    }

    private void pass(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            farm.after(Duration.ofMinutes(1)).settle();
        }
    }

    private String workAs(String user) {
        farm.click(user, "lab");
        farm.settle().settle().arrive();
        String host = farm.view().sessionsOf(new UserName(user)).get(0).host().value();
        farm.guest(host).logOffAll();
        farm.after(Duration.ofMinutes(1)).settle();
        return host;
    }

    private boolean isPaused() {
        return farm.view().pool(new PoolId("lab")).orElseThrow().rollout().restored();
    }

    private HostClone clone(String host) {
        return farm.host(host).cloned().orElseThrow();
    }

    @Test
    void aRolledBackSiteDeletesNoCloneBeforeItsAgentHasReported() {
        pool("dedicated=USER", "");
        StateImage snapshot = farm.view().image();
        workAs("anna");

        farm.rollBack(snapshot);
        farm.after(Duration.ofHours(1)).review();
        farm.driveAll();
        assertThat(farm.states()).containsExactly(DELETING, ABSENT);
        farm.settle();

        assertThat(isPaused()).isTrue();
        assertThat(workAs("anna")).isEqualTo("lab-001");
    }

    @Test
    void aCloneThatIsOffAtARollbackIsStartedAndAskedLongAfterTheLogHasCaughtUp() {
        pool("dedicated=USER", "");
        StateImage snapshot = farm.view().image();
        workAs("anna");
        pass(3);
        assertThat(farm.states()).containsExactly(OFF, ABSENT);

        farm.rollBack(snapshot);
        IntStream.range(0, 1_000).forEach(entry -> farm.tell("ExpireQueue limit=1"));
        farm.guest("lab-001").fallSilent();
        farm.setTemplate("lab", Optional.empty(), 0);
        pass(3);

        assertThat(farm.host("lab-001").files().owner()).hasValue(new BindingOwner(DedicationMode.USER, "anna"));
        assertThat(isPaused()).isTrue();
    }

    @Test
    void aCloneThatWasStartingAtTheSnapshotIsStartedAgainBeforeItCountsAsBroken() {
        farm.templatePool("lab", 1, "dedicated=USER", "stopDelay=60s").review();
        farm.review();
        farm.driveAll();
        farm.driveAll();
        StateImage snapshot = farm.view().image();
        workAs("anna");
        pass(3);

        farm.rollBack(snapshot);
        farm.after(Duration.ofHours(1)).settle();

        assertThat(farm.guest("lab-001").filesOf()).hasValue(new UserName("anna"));
    }

    @Test
    void afterARestoreASpareCloneWaitsForTheResumeAndADesktopThatIsOffReturns() {
        pool("dedicated=USER", "minHosts=2");
        StateImage backup = farm.view().image();
        workAs("anna");
        farm.guest("lab-001").crash();

        farm.restore(backup);
        farm.guest("lab-001").fallSilent();
        pass(3);

        assertThat(farm.logOn(1, "lab")).containsExactly("none");
        assertThat(workAs("anna")).isEqualTo("lab-001");
        farm.accept("ResumePool id=lab");
        farm.settle().settle();
        assertThat(farm.view().bindings().all())
                .extracting(binding -> binding.host().value())
                .containsExactly("lab-001", "lab-002");
    }

    @Test
    void afterARestoreAHostWhoseAgentCannotTellGetsNobodyUntilItIsReset() {
        farm.withoutMemory().pool("lab", 1, "dedicated=USER");
        StateImage backup = farm.view().image();
        workAs("anna");

        farm.restore(backup);

        assertThat(farm.logOn(1, "lab")).containsExactly("none");
        farm.after(Duration.ofHours(1)).tell("ExpireQueue limit=100");
        farm.accept("ControlHostPower host=lab1 action=RESET");
        assertThat(farm.settle().logOn(1, "lab")).containsExactly("lab1");
    }

    @Test
    void aPoolThatBecomesDedicatedReplacesItsLinkedClonesAlsoOneThatWasBoundInAdvance() {
        pool("", "minHosts=2");
        farm.accept("CreateBinding pool=lab host=lab-002 ownerMode=USER ownerName=bob");

        farm.dedicate("lab", DedicationMode.USER);

        assertThat(farm.click("anna", "lab")).isNotInstanceOf(Answer.Granted.class);
        assertThat(farm.click("bob", "lab")).isNotInstanceOf(Answer.Granted.class);
        assertThat(List.of(workAs("anna"), workAs("bob"))).containsExactly("lab-001", "lab-002");
        assertThat(farm.hypervisor().deletions()).isEqualTo(2);
    }

    @Test
    void atLevelSixALinkedCloneBecomesPersonal() {
        farm = new Farm(FeatureLevel.FLOOR);
        pool("", "minHosts=1");

        farm.dedicate("lab", DedicationMode.USER);
        farm.settle();

        assertThat(clone("lab-001").personal()).isTrue();
        assertThat(farm.hypervisor().deletions()).isZero();
    }

    @Test
    void aUsedCloneWithHomeFoldersIsStoppedAndServesAgain() {
        pool("disposableHomes=false", "");
        workAs("anna");
        pass(3);
        assertThat(farm.states()).containsExactly(OFF, ABSENT);

        assertThat(workAs("bob")).isEqualTo("lab-001");
        farm.guest("lab-001").keepHomes(HomeLocation.REMOTE);
        pass(3);
        assertThat(farm.states()).containsExactly(ABSENT, ABSENT);
    }

    @Test
    void aHostWithHomeFoldersIsResetOnlyByHand() {
        farm.pool("lab", 1, "disposableHomes=false power={resetAfterLogOff=true}")
                .settle();
        assertThat(farm.guest("lab1").filesOf()).isPresent();

        farm.accept("ControlHostPower host=lab1 action=RESET");

        assertThat(farm.settle().guest("lab1").filesOf()).isEmpty();
    }

    @Test
    void aTrialWithLocalHomeFoldersGetsNoUserAndFailsAtOnce() {
        farm.templatePool("lab", 1, "disposableHomes=false", "").review();
        farm.review();
        farm.driveAll();
        farm.driveAll();
        farm.guest("lab-001").keepHomes(HomeLocation.LOCAL);
        farm.guest("lab-001").register();
        assertThat(farm.tell("AssignSession user=anna resource=lab")).isInstanceOf(Refusal.class);

        farm.guest("lab-001").speak();
        farm.review();

        assertThat(farm.view()
                        .pool(new PoolId("lab"))
                        .orElseThrow()
                        .rollout()
                        .trial()
                        .flatMap(TemplateVersion::failure))
                .hasValueSatisfying(failure -> assertThat(failure.reason()).endsWith("--disposable-homes true'"));
    }
}
