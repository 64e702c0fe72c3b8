package io.usher.node.command.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.pki.Authority;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only the machine shows that a configuration is for. */
class MachineChecksTest {
    private static final String MINIMAL = "broker: {id: b1}\nstorage: {directory: /data}\n";

    private final Instant now = Instant.now();

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void write() throws IOException {
        for (String name : List.of("one", "other")) {
            PemFiles.write(
                    folder,
                    name,
                    Authority.create(name, now, Duration.ofDays(1)).credentials());
        }
    }

    private void check(Configuration<?> configuration, String yaml, Instant time) throws IOException {
        Path file = Files.writeString(folder.resolve("usher.yaml"), yaml.replace("DIR", folder.toString()));
        MachineChecks.require(
                configuration,
                List.of(configuration
                        .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                        .settings()),
                time);
    }

    private List<String> complaints(Configuration<?> configuration, String yaml, Instant time) {
        return catchThrowableOfType(ConfigurationException.class, () -> check(configuration, yaml, time))
                .complaints()
                .stream()
                .map(complaint -> complaint.replace(folder + "/", ""))
                .toList();
    }

    private List<String> complaints(String yaml) {
        return complaints(new ServerConfiguration(), MINIMAL + yaml, now);
    }

    private static String tls(String key) {
        return MINIMAL + "api-tls: {certificate: DIR/one.crt, key: DIR/" + key + ".key, client-ca: DIR/one.crt}\n";
    }

    @Test
    void aKeyIsThatOfItsCertificateAndNeitherHasEnded() {
        assertThatCode(() -> check(new ServerConfiguration(), tls("one"), now)).doesNotThrowAnyException();
        assertThat(complaints(new ServerConfiguration(), tls("other"), now))
                .containsExactly(
                        "usher.yaml:3: api-tls.certificate: the key in other.key does not match the certificate in"
                                + " one.crt");
        assertThat(complaints(new ServerConfiguration(), tls("one"), now.plus(Duration.ofDays(2))))
                .hasSize(2)
                .allSatisfy(complaint -> assertThat(complaint).contains("a certificate in one.crt expired at "));
    }

    @Test
    void addressesAreThoseOfTheMachine() {
        assertThat(complaints("api: {listen: '127.0.0.1:7400'}\nmonitoring: {listen: 'nowhere.invalid:1'}\n"
                        + tls("one").substring(MINIMAL.length())))
                .containsExactly(
                        "usher.yaml:4: monitoring.listen: expected an address of this machine, found 'nowhere.invalid:1'");
        assertThat(complaints(new GatewayConfiguration(), "ports: ['192.0.2.1:3389=office']", now))
                .containsExactly("usher.yaml:1: ports: expected an address of this machine, found '192.0.2.1:3389'");
    }

    @Test
    void aProgramWithItsArgumentsIsNoText() {
        assertThat(complaints("notifications: {script: /etc/usher/notify --mail admins}"))
                .containsExactly(
                        "usher.yaml:3: notifications.script: program '/etc/usher/notify --mail admins' not found;"
                                + " write a program and its arguments as a list: ['/etc/usher/notify', '--mail',"
                                + " 'admins']");
    }

    @Test
    void aProgramThatIsNotThereIsNoReasonNotToServe() throws IOException {
        Path file =
                Files.writeString(folder.resolve("usher.yaml"), MINIMAL + "notifications: {script: /no/such/program}");
        ServerConfiguration configuration = new ServerConfiguration();

        Settings settings = configuration
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .settings();

        assertThat(configuration.doubts(settings))
                .containsExactly("notifications.script cannot be run: program /no/such/program not found");
    }

    @Test
    void aScriptThatAnEditorOfWindowsSavedCannotBeStarted() throws IOException {
        Path script = Files.writeString(folder.resolve("notify"), "#!/bin/sh\r\nexit 0\r\n");

        assertThat(complaints("notifications: {script: DIR/notify}"))
                .singleElement()
                .asString()
                .contains("may not run");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        assertThat(complaints("notifications: {script: DIR/notify}"))
                .singleElement()
                .asString()
                .contains("has Windows line endings");
        Files.writeString(script, "#!/bin/sh\nexit 0\n");
        assertThatCode(() -> check(new ServerConfiguration(), MINIMAL + "notifications: {script: DIR/notify}", now))
                .doesNotThrowAnyException();
    }

    @Test
    void aWebhookHasAnAddressInItsFirstLine() throws IOException {
        Files.writeString(folder.resolve("hook"), "Authorization: Bearer s3cret\n");

        assertThat(complaints("notifications: {webhook: DIR/hook}"))
                .singleElement()
                .asString()
                .startsWith("usher.yaml:3: notifications.webhook: line 1: expected a URL")
                .doesNotContain("s3cret");
    }
}
