package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.MarkHostLost;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes say what they do, and those that destroy data or weaken a protection are made only when confirmed. */
class ConsequencesTest {

    @TempDir
    private Path folder;

    private final SampleBroker broker = new SampleBroker();

    ConsequencesTest() throws IOException {}

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void movingOutOfARestrictedFolderOpensAResource() {
        done("folder create secret --default-rule deny --rule hr:allow;group=hr");
        done("folder update writing --parent secret");
        done("resource update desktop --folder secret");
        done("resource update writer --folder writing");

        assertConfirmed("resource update desktop --no-folder", "opens to everyone: desktop");
        assertConfirmed("folder update writing --no-parent", "opens to everyone: writer");
    }

    @Test
    void aResourceThatAFolderStillRestrictsIsNotSaidToOpen() {
        done("folder update writing --default-rule deny --rule hr:allow;group=hr");
        done("resource update writer --folder writing --default-rule deny --rule pay:allow;group=pay");

        assertThat(done("resource update writer --rule pay:allow;group=audit --dry-run")
                        .err())
                .contains("note: this change adds access to: writer (group audit)")
                .contains("note: this change removes access to: writer (group pay)");
        assertThat(done("resource update writer --no-rules --default-rule allow --dry-run")
                        .err())
                .contains("note: this change lifts some access rules, but not all, from: writer")
                .doesNotContain("everyone");
        assertConfirmed(
                "resource update writer --no-folder",
                "no longer applies the access rules of a folder to: writer (folder writing)");
    }

    @Test
    void ownersAreNamedBeforeTheyLoseTheirHosts() {
        assertConfirmed("pool update desks --dedicated off", "takes these hosts from their owners: d1 (user anna)");
    }

    @Test
    void removingAHostAndThenItsPoolSaysWhatItsOwnerLoses() {
        HostId d1 = new HostId("d1");
        broker.commit(new MarkHostLost(d1, broker.view().host(d1).orElseThrow().incarnation(), Duration.ofMinutes(1)));
        List<String> questions = new ArrayList<>();

        Run removed = run(answering(true, questions), "host remove d1");
        done("resource delete desk --yes");

        assertThat(removed.err()).contains("without a desktop until their bindings are deleted: d1 (user anna)");
        assertThat(questions).hasSize(1);
        assertThat(broker.view().host(d1)).isEmpty();
        assertThat(done("pool delete desks --yes").err())
                .contains(
                        "warning: this change deletes these bindings, which an undo does not restore: d1 (user anna)");
    }

    @Test
    void aMachineIsNotErasedUnaskedOnAnyPath() throws IOException {
        String erases = "erases all files on these hosts, as soon as they are empty: d1 (user anna)";
        done("host update d1 --machine kvm:d1");
        String file = write("{\"pools\": {\"desks\": {\"reset-after-log-off\": true, \"disposable-homes\": true}}}");

        assertConfirmed("apply -f " + file, erases);
        String export = write(done("site export-settings").out());
        done("pool update desks --reset-after-log-off false --disposable-homes false");
        String switchedOff = revision();
        assertThat(done("audit revert " + switchedOff + " --dry-run").err()).contains(erases);
        assertConfirmed("site copy-settings --from-file " + export, erases);
        done("host update d1 --no-machine");
        assertConfirmed("host update d1 --machine kvm:other", erases);
    }

    @Test
    void aCopyLeavesOutWhatWouldWeakenTheSiteEvenWithYes() throws IOException {
        done("site config set security.access-record-retention=7 security.sign-in-lifetime=1h --yes");
        String export = write(done("site export-settings").out());
        done("site config set security.access-record-retention=400 security.second-factor=required");
        done("site config set security.sign-in-lifetime=8h --yes");

        Run copied = done("site copy-settings --yes --from-file " + export);

        SecuritySettings now = broker.view().securitySettings();
        assertThat(now.secondFactor().required()).isTrue();
        assertThat(now.accessRecordRetentionDays()).isEqualTo(400);
        assertThat(now.signInLifetime()).isEqualTo(Duration.ofHours(1));
        assertThat(copied.out()).contains("it turns the second factor off", "after 7 days instead of 400");
    }

    @Test
    void weakerSecuritySettingsNeedAConfirmation() {
        done("site config set security.second-factor=required security.sign-in-idle-timeout=1h");

        assertConfirmed("site config set security.second-factor-exempt=10.0.0.0/8", "exempts other networks");
        assertConfirmed("site config set security.second-factor=off", "turns the second factor off");
        assertConfirmed("site config unset security.sign-in-idle-timeout", "lets unused sign-ins last longer");
        assertConfirmed("site config set security.access-record-retention=7", "after 7 days instead of 400");
    }

    @Test
    void aShorterTimeoutAsksOnlyIfItLogsSomebodyOffAtOnce() {
        broker.sleep(Duration.ofMinutes(10));

        assertThat(done("pool update office --disconnected-timeout 1h --dry-run")
                        .err())
                .contains("note: this change logs disconnected or unused sessions off sooner")
                .doesNotContain("warning");
        assertConfirmed("site config set site.disconnected-timeout=5m", "with their unsaved work: bob on h2");
    }

    @Test
    void fewerMachinesAndAnOlderTemplateNeedAConfirmation() {
        done("pool create kiosk --template kvm:one --max-machines 2 --min-running-hosts 2 --disposable-homes true");
        bootClones();
        assertConfirmed(
                "pool update kiosk --max-machines 1",
                "deletes machines with their files, as soon as they are empty: 1 in pool kiosk");
        done("resource create old --pool kiosk --kind application --command-line old");
        done("pool update kiosk --template kvm:two --max-machines 3");
        bootClones();
        broker.sleep(Duration.ofMinutes(2));
        bootClones();
        done("resource create gimp --pool kiosk --kind application --command-line gimp");

        assertConfirmed("pool rollback kiosk", "may lack applications published or changed since: gimp\n");
    }

    @Test
    void aTemplateCannotBecomeTheMachineOfAHost() {
        done("pool create kiosk --template kvm:one --max-machines 2");

        assertThat(run(new Run.NoTerminal(), "host update h1 --machine kvm:one --yes")
                        .err())
                .contains("[MACHINE_IS_TEMPLATE]");
        assertThat(broker.view().host(new HostId("h1")).orElseThrow().machine()).isEmpty();
    }

    @Test
    void aDryRunNamesTheSessionsThatEnd() {
        assertThat(done("host reboot h2 --dry-run").err())
                .contains("note: this change ends the sessions of: bob on h2");
    }

    private void bootClones() {
        for (int round = 0; round < 3; round++) {
            SamplePower.callDrivers(broker, Optional.empty());
            SamplePower.callDrivers(broker, Optional.empty());
            SamplePower.bootClones(broker);
        }
    }

    /** Checks the dry run, a script and a person who declines, and then makes the change. */
    private void assertConfirmed(String change, String consequence) {
        String before = revision();
        assertThat(done(change + " --dry-run").err()).contains("warning: this change", consequence);
        Run script = run(new Run.NoTerminal(), change);
        assertThat(script.code()).isEqualTo(ExitCode.USAGE);
        assertThat(script.err()).contains(consequence, "confirm with --yes");
        assertThat(run(answering(false, new ArrayList<>()), change).err()).contains(consequence, "not confirmed");
        assertThat(revision()).isEqualTo(before);

        assertThat(done(change + " --yes").err()).contains(consequence);
        assertThat(revision()).isNotEqualTo(before);
    }

    private String revision() {
        return broker.view().security().latestAudit().orElseThrow().position().toString();
    }

    private String write(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "settings", ".json"), text)
                .toString();
    }

    private Run done(String arguments) {
        Run run = run(new Run.NoTerminal(), arguments);
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run;
    }

    private Run run(Terminal terminal, String arguments) {
        return Run.with(Map.of("USHER_SERVER", broker.address()), terminal, arguments.split(" "));
    }

    private static Terminal answering(boolean answer, List<String> questions) {
        return new ChangeSummaryTest.ConfirmingTerminal() {
            @Override
            public boolean confirms(String question) {
                questions.add(question);
                return answer;
            }
        };
    }
}
