package io.usher.core.power;

import static io.usher.core.model.power.PowerState.ABSENT;
import static io.usher.core.model.power.PowerState.OFF;
import static io.usher.core.model.power.PowerState.ON;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Refusal;
import io.usher.core.model.host.Host;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.StateImage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a pool with a template does while drivers work. */
class TemplateTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Farm farm = new Farm();

    private void pool(int maxMachines, String settings, String power) {
        farm.templatePool("lab", maxMachines, settings, "stopDelay=60s " + power)
                .settle()
                .settle();
    }

    private void update(String template) {
        farm.setTemplate(
                "lab", Optional.of(template), lab().settings().powerPolicy().maxMachines());
    }

    private Pool lab() {
        return farm.view().pool(new PoolId("lab")).orElseThrow();
    }

    private List<String> templates() {
        return farm.view().hosts().stream()
                .map(host -> host.cloned().map(clone -> clone.template().id()).orElse("-"))
                .toList();
    }

    private long count(Predicate<Host> hosts) {
        return farm.view().hosts().stream().filter(hosts).count();
    }

    private void pass(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            farm.after(MINUTE).settle();
        }
    }

    @Test
    void createsMachinesForUsersUpToTheMaximumAndDeletesThemAfterwards() {
        pool(2, "maxSessions=1", "");
        assertThat(farm.states()).containsExactly(ON, ABSENT);
        pass(2);
        assertThat(farm.states()).containsExactly(ABSENT, ABSENT);

        assertThat(farm.logOn(3, "lab")).containsExactly("lab-001", "lab-002", "none");

        farm.after(Duration.ofHours(1)).tell("ExpireQueue limit=100");
        farm.guests().forEach(Guest::logOffAll);
        pass(3);
        assertThat(farm.hypervisor().guests()).isEmpty();
    }

    @Test
    void aLoginAfterTheOrderKeepsALostCloneUntilAnAdministratorDeletesIt() {
        pool(1, "", "");
        farm.accept("ControlHostPower host=lab-001 action=RESET");
        farm.guest("lab-001").logInBySsh();
        farm.guest("lab-001").fallSilent();

        farm.driveAll();
        farm.review();
        assertThat(farm.states()).containsExactly(ON);

        farm.guest("lab-001").logOffAll();
        farm.accept("ControlHostPower host=lab-001 action=RESET");
        farm.driveAll();
        assertThat(farm.states()).containsExactly(ABSENT);
    }

    @Test
    void startsAMachineThatIsOffBeforeItCreatesOne() {
        pool(3, "maxSessions=1", "");
        farm.accept("ControlHostPower host=lab-003 action=START");
        farm.settle().accept("ControlHostPower host=lab-003 action=STOP");
        pass(3);

        assertThat(farm.logOn(1, "lab")).containsExactly("lab-003");
    }

    @Test
    void createsAllMachinesForARushAtOnceByTheSeatsThatClonesReallyHave() {
        pool(9, "", "");
        String agent = farm.host("lab-001").registration().agentInstance();
        farm.accept("RegisterHost id=lab-001 pool=lab agentInstance=" + agent + " endpoint=a:1 sessionLimit=2");

        IntStream.range(0, 8).forEach(user -> farm.click("u" + user, "lab"));
        farm.review();

        assertThat(count(host -> host.powerState() == PowerState.CREATING)).isEqualTo(3);
    }

    @Test
    void namesFitIntoFifteenCharactersAndSkipThoseOfOtherHosts() {
        farm.pool("a.long-name-of-a-pool", 0, "")
                .accept("RegisterHost id=a-long-nam-002 pool=a.long-name-of-a-pool agentInstance=a endpoint=a:1");
        farm.templatePool("a.long-name-1", 2, "", "")
                .templatePool("a.long-name-2", 1, "", "")
                .review();

        assertThat(farm.view().hosts().stream()
                        .filter(Host::isFromTemplate)
                        .map(host -> host.id().value()))
                .containsExactly("a-long-nam-001", "a-long-nam-003", "a-long-nam-004");
    }

    @Test
    void replacesATenthAtATimeAndTheNewHostFirst() {
        pool(30, "", "minHosts=20");
        update("two");

        int mostInTransit = 0;
        for (int round = 0; round < 100; round++) {
            farm.after(Duration.ofSeconds(5)).guests().forEach(Guest::speak);
            farm.review();
            assertThat(count(Host::isOpen)).isGreaterThanOrEqualTo(20);
            mostInTransit = Math.max(
                    mostInTransit, (int) count(host -> host.powerState().isComingUp()));
            farm.driveAll();
        }

        assertThat(mostInTransit).isEqualTo(2);
        assertThat(templates()).doesNotContain("one").filteredOn("two"::equals).hasSize(20);
    }

    @Test
    void aFullPoolWaitsForRoomForItsTrialAndThenReplacesTheOldHostFirst() {
        pool(3, "", "minHosts=3");
        update("two");
        pass(5);
        assertThat(templates()).containsOnly("one");

        farm.hypervisor().reset(farm.host("lab-002"));
        pass(5);

        assertThat(templates()).containsExactly("two", "two", "two");
    }

    @Test
    void anOccupiedHostKeepsItsUsersGetsNoMoreAndGoesAfterTheLogOff() {
        pool(3, "", "");
        assertThat(farm.logOn(1, "lab")).containsExactly("lab-001");
        update("two");
        pass(5);

        assertThat(farm.logOn(2, "lab")).containsOnly("lab-002");
        assertThat(templates()).containsExactly("one", "two", "-");

        farm.guest("lab-001").logOffAll();
        farm.settle();
        assertThat(templates()).containsExactly("-", "two", "-");
    }

    @Test
    void aBadImageCostsNoHostAndPausesAfterThreeClones() {
        pool(4, "maxSessions=1", "minHosts=2 startTimeout=30s");
        List<Optional<Machine>> working =
                List.of(farm.host("lab-001").machine(), farm.host("lab-002").machine());
        update(Hypervisor.BROKEN);
        pass(7);

        assertThat(lab().rollout().trial().flatMap(TemplateVersion::failure))
                .hasValueSatisfying(failure -> assertThat(failure.count()).isEqualTo(3));
        assertThat(templates())
                .filteredOn(Hypervisor.BROKEN::equals)
                .as("the clone that is kept")
                .hasSize(1);
        assertThat(count(NotificationMeasure.FAILED_HOSTS::counts)).isOne();
        assertThat(List.of(farm.host("lab-001").machine(), farm.host("lab-002").machine()))
                .isEqualTo(working);

        assertThat(farm.logOn(4, "lab")).as("it gives way to a user").doesNotContain("none");
        assertThat(templates()).containsOnly("one");
    }

    @Test
    void aRollbackEndsATrialOrReturnsToThePreviousVersion() {
        pool(2, "", "minHosts=1");
        assertThat(lab().rollout().rollback()).isEmpty();
        update("two");
        pass(2);
        update(Hypervisor.BROKEN);
        assertThat(lab().rollout().rollback().map(TemplateVersion::number)).hasValue(2);

        update("two");
        assertThat(lab().rollout().trial()).isEmpty();
        assertThat(lab().rollout().rollback().map(TemplateVersion::number)).hasValue(1);
        update("one");
        pass(2);

        assertThat(lab().rollout().current().map(TemplateVersion::number)).hasValue(1);
        assertThat(templates()).containsExactlyInAnyOrder("one", "-");
    }

    @Test
    void aPersonalDesktopIsKeptForItsOwnerAndThenForAnAdministrator() {
        pool(2, "dedicated=USER", "");
        farm.click("anna", "lab");
        farm.settle().arrive();
        Optional<Machine> annas = farm.host("lab-001").machine();
        farm.guest("lab-001").logOffAll();
        update("two");
        pass(5);
        assertThat(farm.states()).containsExactly(OFF, ABSENT);
        assertThat(farm.tell("ControlHostPower host=lab-001 action=RESET")).isInstanceOf(Refusal.class);

        farm.accept("DeleteBinding host=lab-001");
        farm.accept("ControlHostPower host=lab-001 action=START");
        assertThat(farm.logOn(2, "lab")).containsExactly("lab-002", "none");
        assertThat(farm.host("lab-001").machine()).isEqualTo(annas);

        farm.hypervisor().reset(farm.host("lab-001"));
        farm.settle();
        assertThat(templates()).containsExactly("two", "two");
    }

    @Test
    void aCloneThatJoinedAfterTheBackupIsAcceptedByTheRestoredSite() {
        farm.templatePool("lab", 1, "", "").review();
        farm.review();
        farm.driveAll();
        StateImage backup = farm.view().image();
        farm.settle();

        farm.restore(backup);
        farm.settle();

        assertThat(farm.logOn(1, "lab")).containsExactly("lab-001");
    }

    @Test
    void withoutATemplateEmptyMachinesAndTheirHostsGo() {
        pool(3, "", "minHosts=2");
        String used = farm.logOn(1, "lab").get(0);

        farm.setTemplate("lab", Optional.empty(), 0);
        farm.settle();

        assertThat(farm.view().hosts()).extracting(host -> host.id().value()).containsExactly(used);
    }
}
