package io.usher.node.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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
    void rtkitIsAProblemOnlyIfItKeepsCallersWaiting() {
        assertThat(RealtimeKit.hangs(ping -> Optional.of("Call failed: Connection timed out")))
                .isTrue();
        assertThat(RealtimeKit.hangs(ping -> Optional.of("Call failed: Unit rtkit-daemon.service is masked.")))
                .isFalse();
    }
}
