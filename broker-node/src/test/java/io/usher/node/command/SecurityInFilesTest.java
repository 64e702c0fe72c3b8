package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.SecuritySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The section security of settings files and copies, at each feature level. */
class SecurityInFilesTest {

    private static final String PROTECTED = "security update --second-factor required --enroll-until 2027-03-01";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void aRebuiltSiteRequiresTheSecondFactorToo(int level) throws IOException {
        try (SampleBroker first = at(level);
                SampleBroker applied = at(level);
                SampleBroker copied = at(level)) {
            succeeds(first, PROTECTED);
            succeeds(first, "site update --host-lease 5s");

            succeeds(applied, apply(succeeds(first, "export").out()));
            succeeds(copied, "site copy-settings --from " + first.address());

            assertThat(security(first).secondFactor().required()).isTrue();
            assertThat(List.of(security(applied), security(copied))).containsOnly(security(first));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"security update --second-factor required", "site config set security.second-factor=required"})
    void requiringASecondFactorSaysWhenEnrollmentEnds(String command) throws IOException {
        try (SampleBroker broker = at(7)) {
            assertThat(succeeds(broker, command).err()).contains("from 2026-03-15T12:00:00Z, users need a link");
        }
    }

    @Test
    void noFileOrCopyReopensEnrollment() throws IOException {
        try (SampleBroker broker = at(7);
                SampleBroker old = at(6)) {
            succeeds(old, "security update --second-factor required");
            succeeds(broker, apply("security: {second-factor: required}"));
            Optional<LogTime> end = Optional.of(broker.view().now().plus(Duration.ofDays(14)));
            assertThat(security(broker).secondFactor().enrollUntil()).isEqualTo(end);
            String export = succeeds(broker, "export").out();
            broker.sleep(Duration.ofDays(15));

            for (String file : List.of(export, "security: {second-factor: required, enroll-until: always}")) {
                assertThat(succeeds(broker, apply(file)).out()).contains("Nothing to change");
            }
            succeeds(broker, "site copy-settings --from " + old.address());
            succeeds(broker, "security update --second-factor off --yes");
            succeeds(broker, "security update --second-factor required");

            assertThat(security(broker).secondFactor().enrollUntil()).isEqualTo(end);
        }
    }

    @Test
    void aFileOrCopyWithoutThemLeavesThemAlone() throws IOException {
        try (SampleBroker broker = at(6)) {
            succeeds(broker, PROTECTED);
            SecuritySettings before = security(broker);

            succeeds(
                    broker,
                    apply("site: {host-lease: 5s}\nbranding: {title: A}\nconfig: {}\nsecurity:") + " --prune --yes");
            succeeds(broker, apply("security: {}") + " --prune --yes");
            succeeds(
                    broker,
                    "site copy-settings --from-file "
                            + Files.writeString(folder.resolve("old.json"), "{\"site\": {}}"));

            assertThat(security(broker)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void aRefusedValueChangesNothing(int level) throws IOException {
        try (SampleBroker broker = at(level)) {
            Run run = run(broker, apply("pools: {new: {}}\nsecurity: {sign-in-lifetime: 1m}"));

            assertThat(run.err()).contains("nothing was changed", "site.yaml:2", "sign-in lifetime");
            assertThat(succeeds(broker, "pool list -o name").out()).doesNotContain("pools/new");
        }
    }

    private static SampleBroker at(int level) throws IOException {
        return new SampleBroker(new FeatureLevel(level));
    }

    private static SecuritySettings security(SampleBroker broker) {
        return broker.view().securitySettings();
    }

    private String apply(String settings) throws IOException {
        return "apply -f " + Files.writeString(folder.resolve("site.yaml"), settings);
    }

    private static Run succeeds(SampleBroker broker, String command) {
        Run run = run(broker, command);
        assertThat(run.exit()).as("%s: %s", command, run.err()).isZero();
        return run;
    }

    private static Run run(SampleBroker broker, String command) {
        return Run.in(Map.of("USHER_SERVER", broker.address()), command.split(" "));
    }
}
