package io.usher.node.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.config.Address;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.Sources;
import io.usher.node.power.DriverSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriverConfigurationTest {
    private final ServerConfiguration configuration = new ServerConfiguration();

    @TempDir
    private Path directory = Path.of("");

    private Loaded<ServerConfig> load(String drivers) throws IOException {
        String yaml = "broker: {id: b1}\nstorage: {directory: /data}\npower:\n  drivers: " + drivers + "\n";
        Path file = Files.writeString(directory.resolve("broker.yaml"), yaml);
        return configuration.load(new Sources(Optional.of(file), Map.of(), Map.of()));
    }

    @Test
    void readsEachKindAndWhatItWrites() throws IOException {
        List<DriverSettings> drivers = load("[{name: kvm, libvirt: 'qemu:///system', concurrency: 1},"
                        + " {name: pcs, wake-on-lan: '127.0.0.1:9'}, {name: own, script: [a, 'b c'], timeout: 5s}]")
                .config()
                .drivers();

        Duration timeout = Duration.ofSeconds(30);
        assertThat(drivers)
                .containsExactly(
                        new DriverSettings("kvm", new DriverSettings.Libvirt("qemu:///system", "clean"), timeout, 1),
                        new DriverSettings(
                                "pcs", new DriverSettings.WakeOnLan(new Address("127.0.0.1", 9)), timeout, 4),
                        new DriverSettings(
                                "own", new DriverSettings.Script(List.of("a", "b c")), Duration.ofSeconds(5), 4));
        assertThat(load(ServerOptions.POWER_DRIVERS.type().write(drivers))
                        .config()
                        .drivers())
                .isEqualTo(drivers);
    }

    @Test
    void readsProxmoxAndWhatItWrites() throws IOException {
        List<DriverSettings> drivers =
                load("[{name: pve, proxmox: 'https://localhost:8006', token-file: /t, ca: /ca.pem}]")
                        .config()
                        .drivers();

        assertThat(drivers.get(0).kind())
                .isEqualTo(new DriverSettings.Proxmox(
                        URI.create("https://localhost:8006"),
                        Path.of("/t"),
                        Optional.of(Path.of("/ca.pem")),
                        "usher",
                        "clean"));
        assertThat(load(ServerOptions.POWER_DRIVERS.type().write(drivers))
                        .config()
                        .drivers())
                .isEqualTo(drivers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [kvm] | a driver with a name and one of
            [{script: a}] | a driver with a name and one of
            [{name: a, script: a, libvirt: b}] | found the keys name, script, libvirt
            [{name: a, script: []}] | power.drivers[0].script: expected a program
            [{name: a, script: a, snapshot: b}] | snapshot: unknown key
            [{name: a, libvirt: --help}] | a libvirt URI
            [{name: a, proxmox: 'http://localhost', token-file: t}] | an https URL without a path
            [{name: a, proxmox: 'https://localhost'}] | token-file: expected the file with the API token
            [{name: a, script: a, timeout: 1h}] | timeout: expected a duration
            [{name: a, script: a}, {name: a, script: b}] | two drivers are named a
            """)
    void refusesAMistakeAndSaysWhatIsExpected(String drivers, String complaint) {
        assertThatThrownBy(() -> load(drivers)).hasMessageContaining(complaint);
    }

    @Test
    void aMissingProgramIsAWarning() throws IOException {
        assertThat(configuration.doubts(
                        load("[{name: own, script: /missing/driver}]").settings()))
                .containsExactly("power driver own cannot be run: program /missing/driver not found");
    }
}
