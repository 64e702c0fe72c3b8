package io.usher.node.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostSetupChecksTest {
    private boolean isSetUp;

    @Test
    void aHostWhosePackageWasRemovedFailsUntilItIsSetUp(@TempDir Path folder) throws IOException {
        Path marker = folder.resolve("marker");
        assertThat(SetupCheck.of(marker, () -> isSetUp, Duration.ZERO)).isEmpty();

        HealthCheck check = SetupCheck.of(Files.createFile(marker), () -> isSetUp, Duration.ZERO)
                .orElseThrow();
        assertThat(check.probe().get().cause()).contains(Cause.CAUSE_NOT_SET_UP);

        isSetUp = true;
        assertThat(check.probe().get().cause()).isEmpty();
        assertThat(marker).doesNotExist();
    }

    @Test
    void aDaemonNeedsARestartOnceItsProgramIsReplaced(@TempDir Path folder) throws IOException {
        Path program = Files.copy(Path.of("/bin/cat"), folder.resolve("cat"), StandardCopyOption.COPY_ATTRIBUTES);
        Process daemon = new ProcessBuilder(program.toString()).start();
        try {
            HealthCheck check = RestartCheck.of(() -> Set.of(daemon.pid()), Duration.ZERO);
            assertThat(check.probe().get().findings().getRestartNeeded()).isFalse();

            Files.copy(Path.of("/bin/cat"), program, StandardCopyOption.REPLACE_EXISTING);
            CheckResult result = check.probe().get();
            assertThat(result.findings().getRestartNeeded()).isTrue();
            assertThat(result.detail()).isEqualTo("xrdp still runs the old " + program);
            assertThat(result.cause()).isEmpty();
        } finally {
            daemon.destroy();
        }
    }

    @Test
    void rtkitIsAProblemOnlyIfItKeepsCallersWaiting() {
        assertThat(RealtimeKit.hangs(ping -> Optional.of("Call failed: Connection timed out")))
                .isTrue();
        assertThat(RealtimeKit.hangs(ping -> Optional.of("Call failed: Unit rtkit-daemon.service is masked.")))
                .isFalse();
    }
}
