package io.usher.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.config.option.ConfigText;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.Sources;
import io.usher.node.files.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the portal of a gateway is started with. */
class PortalConfigurationTest {
    private static final String LOCAL = "portal: {listen: '127.0.0.1:8443'}\n";

    @TempDir
    private Path folder;

    private Loaded<GatewayConfig> load(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("gateway.yaml"), yaml);
        return new GatewayConfiguration().load(new Sources(Optional.of(file), Map.of(), Map.of()));
    }

    private PortalConfig portal(String yaml) throws IOException {
        return load(yaml).config().portal().orElseThrow();
    }

    private void assertRefused(String yaml, String complaint) {
        assertThatThrownBy(() -> load(yaml))
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.complaints())
                                .singleElement()
                                .asString()
                                .contains(complaint));
    }

    @Test
    void takesThePlaceOfPortsAndUsesAccountsOfHostsUnlessThereIsAnotherWay() throws IOException {
        String provider = "oidc: {issuer: 'https://login.example', client-id: portal}";

        assertThat(load(LOCAL).config().ports()).isEmpty();
        assertThat(portal(LOCAL).hostAccounts()).isTrue();
        assertThat(portal(LOCAL + "sign-in: {" + provider + "}").hostAccounts()).isFalse();
        assertThat(portal(LOCAL + "sign-in: {host-accounts: true, " + provider + "}")
                        .hostAccounts())
                .isTrue();
        assertRefused("gateway: {name: g1}", "or set portal.listen");
        assertRefused(LOCAL + "sign-in: {host-accounts: false}", "nobody could sign in");
        assertRefused(LOCAL + "ports: ['0.0.0.0:8443=desk']", "is taken by ports");
        assertRefused("ports: ['0.0.0.0:3389=desk']\nsign-in: {" + provider + "}", "needs portal.listen");
    }

    @Test
    void needsTlsBeyondLoopbackAndNamesForACertificateOfItsOwn() throws IOException {
        for (String file : List.of("client.crt", "client.key", "ca.crt")) {
            Files.createFile(folder.resolve(file));
        }
        String joined = "tls: {directory: " + folder + "}\n";

        assertThat(portal(LOCAL).tls()).isEmpty();
        assertRefused("portal: {listen: '0.0.0.0:443'}", "beyond loopback, which needs TLS");
        assertRefused(joined + "portal: {listen: '0.0.0.0:443'}", "set portal.names");
        assertRefused(joined + "portal: {listen: '0.0.0.0:443', names: ['https://a.example']}", "a host name");
        assertThat(portal(joined + "portal: {listen: '10.0.0.7:443'}").tls())
                .contains(new PortalConfig.Tls(
                        folder.resolve("portal.crt"), folder.resolve("portal.key"), List.of("10.0.0.7")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: ['ldaps://dc'], base: 'dc=a'                                | found neither
            servers: ['ldaps://dc'], base: 'dc=a', account: usher                | needs sign-in.directory.password-file
            servers: ['ldaps://dc'], bind-as: '{user}@a'                         | needs sign-in.directory.base
            servers: ['ldaps://dc'], base: a.example, bind-as: '{user}@a'        | a distinguished name
            servers: ['ldaps://dc'], base: 'dc=a', bind-as: 'uid=%s,dc=a'        | with {user}
            servers: ['ldaps://dc/dc=a'], base: 'dc=a', bind-as: '{user}@a'      | ldaps://HOST
            servers: [dc.example], base: 'dc=a', bind-as: '{user}@a'             | ldaps://HOST
            servers: [], base: 'dc=a', bind-as: '{user}@a'                       | at least one server
            """)
    void saysWhatADirectoryLacks(String options, String complaint) {
        assertRefused(LOCAL + "sign-in: {directory: {" + options + "}}", complaint);
    }

    @Test
    void readsASecretAsWindowsSavesItAndNeverPrintsIt() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "hunter2 \r\n\r\n", StandardCharsets.UTF_16);
        Loaded<GatewayConfig> loaded =
                load(LOCAL + "sign-in: {oidc: {issuer: 'https://login.example', client-id: portal,"
                        + " client-secret-file: " + secret + "}}");

        assertThat(SecretFile.read(secret)).isEqualTo("hunter2 ");
        assertThat(ConfigText.effective(loaded.settings()) + loaded.config()).doesNotContain("hunter2");
        Files.writeString(secret, "portal\nhunter2\n");
        assertThatThrownBy(() ->
                        MachineChecks.require(new GatewayConfiguration(), List.of(loaded.settings()), Instant.now()))
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.complaints().toString())
                                .contains("expected one line with the secret")
                                .doesNotContain("hunter2"));
    }
}
