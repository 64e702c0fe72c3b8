package io.usher.node.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What systemd is told about the services; {@code PackageIT} has it read them. */
class ServiceUnitsTest {

    @ParameterizedTest
    @ValueSource(strings = {"usher-agent.service", "usher-broker.service"})
    void noServiceIsGivenUpWhoseStartIsRefusedForAWhile(String unit) throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd", unit)))
                .contains("Restart=on-failure", "StartLimitIntervalSec=0")
                .noneMatch(line -> line.startsWith("StartLimitBurst"));
    }

    /** Restarts would bury the reason, and without the environment of the first start they find another one. */
    @Test
    void aRefusedFirstStartIsNotRepeatedAndAStartIsOverWhenTheBrokerServes() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd/usher-broker.service")))
                .contains("Type=notify", "RestartPreventExitStatus=2 71 72");
    }

    @Test
    void theBrokerCanWriteItsBackups() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd/usher-broker.service")))
                .contains("StateDirectory=usher usher-tls usher-backups");
    }

    @Test
    void theGatewayHasItsOwnUserAndSeesNothingOfTheBroker() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd/usher-gateway.service")))
                .contains("User=usher-gateway", "Group=usher-gateway")
                .anyMatch(
                        line -> line.startsWith("InaccessiblePaths=-/var/lib/usher -/var/lib/usher-tls -/run/usher "));
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd/usher-broker.service")))
                .contains("RuntimeDirectoryPreserve=yes");
    }
}
