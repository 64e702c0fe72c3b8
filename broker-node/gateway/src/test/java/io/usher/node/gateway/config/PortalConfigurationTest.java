package io.usher.node.gateway.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.config.option.ConfigText;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Sources;
import io.usher.node.files.SecretFile;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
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
    void domainControllersNeedTheDnsNameOfTheirDomain() throws IOException {
        assertThat(portal(LOCAL).windows()).isEqualTo(WindowsDomain.NONE);
        assertThat(portal(LOCAL + "windows: {domain: corp.example, domain-controllers: [dc1]}")
                        .windows())
                .isEqualTo(new WindowsDomain("corp.example", List.of("dc1")));
        assertRefused(LOCAL + "windows: {domain: CORP, domain-controllers: [dc1]}", "requires the domain's DNS name");
        assertRefused(LOCAL + "windows: {netbios-name: ACME}", "requires the domain's DNS name");
        assertRefused(LOCAL + "windows: {domain: a.example, netbios-name: 'A B'}", "such as ACME");
        assertRefused(LOCAL + "windows: {domain: 'CORP\\'}", "such as corp.example or CORP");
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
        assertRefused(LOCAL + "sign-in: {host-accounts: false}", "no sign-in method is enabled");
        assertRefused(LOCAL + "ports: ['0.0.0.0:8443=desk']", "is taken by ports");
        assertRefused("ports: ['0.0.0.0:3389=desk']\nsign-in: {" + provider + "}", "needs portal.listen");
    }

    @Test
    void warnsOfEachPortThatBypassesTheSignIn() throws IOException {
        String provider = "sign-in: {oidc: {issuer: 'https://login.example', client-id: portal}}";
        String directory = "sign-in: {directory: {servers: ['ldaps://dc'], base: 'dc=a', bind-as: '{user}@a'}}";
        String both = "portal: {listen: '127.0.0.1:8443', resource: desk}\nports: ['0.0.0.0:3389=desk']\n";

        assertThat(doubts(both)).isEmpty();
        assertThat(doubts(LOCAL + "ports: []\n" + provider)).isEmpty();
        assertThat(doubts(both + directory)).hasSize(2);
        assertThat(doubts(both + provider))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("ports ").contains("bypasses sign-in.oidc.issuer"),
                        second -> assertThat(second).startsWith("portal.resource "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://id/realms/a/.well-known/openid-configuration | write https://id/realms/a
            https://id/realms/a/protocol/openid-connect/auth     | write https://id/realms/a
            https://id/tenant/oauth2/v2.0/authorize              | in the discovery document
            """)
    void warnsOfAnEndpointInPlaceOfTheIssuer(String issuer, String advice) throws IOException {
        assertThat(doubts(LOCAL + "sign-in: {oidc: {client-id: a, issuer: '" + issuer + "'}}"))
                .singleElement()
                .asString()
                .endsWith(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ldap://dc:636  | dc=a                | write ldaps://dc:636
            ldaps://dc:389 | dc=a                | write ldap://dc:389
            ldaps://dc     | LDAP://DC=a,DC=b    | write DC=a,DC=b
            ldaps://dc     | LDAP://dc/DC=a,DC=b | write DC=a,DC=b
            """)
    void warnsOfADirectoryThatCannotAnswer(String server, String base, String advice) throws IOException {
        String options = "servers: ['" + server + "'], base: '" + base + "', bind-as: '{user}@a'";

        assertThat(doubts(LOCAL + "sign-in: {directory: {" + options + "}}"))
                .singleElement()
                .asString()
                .endsWith(advice);
    }

    @ParameterizedTest
    @CsvSource({"Ed25519, 255, 1", "EC, 521, 1", "EC, 384, 0"})
    void warnsOfAKeyToWhichChromiumCannotConnect(String algorithm, int bits, int warnings) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        Duration day = Duration.ofDays(1);
        Holder holder = new Holder("desk", List.of(), List.of("desk.example"));
        X509Certificate certificate = Authority.create("CA", Instant.now(), day)
                .certify(keys.getPublic(), holder, Purpose.SERVER, Instant.now(), day);
        Path file = Files.writeString(
                folder.resolve("desk.pem"), PemFiles.text(keys.getPrivate()) + PemFiles.text(certificate));

        assertThat(doubts("portal: {listen: '0.0.0.0:443', certificate: " + file + ", key: " + file + "}"))
                .hasSize(warnings)
                .allMatch(doubt -> doubt.contains("browsers do not accept"));
    }

    private List<String> doubts(String yaml) throws IOException {
        return new GatewayConfiguration().doubts(load(yaml).settings());
    }

    @Test
    void needsTlsBeyondLoopbackAndNamesForACertificateOfItsOwn() throws IOException {
        for (String file : List.of("client.crt", "client.key", "ca.crt")) {
            Files.createFile(folder.resolve(file));
        }
        String joined = "tls: {directory: " + folder + "}\n";

        assertThat(portal(LOCAL).tls()).isEmpty();
        assertRefused("portal: {listen: '0.0.0.0:443'}", "not a loopback address, so TLS is required");
        assertRefused(joined + "portal: {listen: '0.0.0.0:443'}", "set portal.names");
        assertRefused(joined + "portal: {listen: '0.0.0.0:443', names: ['https://a.example']}", "a host name");
        assertThat(portal(joined + "portal: {listen: '10.0.0.7:443'}").tls())
                .contains(new PortalConfig.Tls(
                        folder.resolve("portal.crt"),
                        folder.resolve("portal.key"),
                        List.of("10.0.0.7"),
                        Optional.empty()));
    }

    @Test
    void ordersOnlyNamesOfThePortalOverHttps() throws IOException {
        for (String file : List.of("client.crt", "client.key", "ca.crt")) {
            Files.createFile(folder.resolve(file));
        }
        String named =
                "tls: {directory: " + folder + "}\nportal:\n  listen: 0.0.0.0:443\n  names: [desk.example, m1]\n";
        String acme = named + "  acme:\n    directory: https://ca.example/dir\n";

        assertThat(portal(acme + "    names: [desk.example]").tls().flatMap(PortalConfig.Tls::acme))
                .hasValueSatisfying(
                        found -> assertThat(found.order()).isEqualTo("desk.example from https://ca.example/dir"));
        assertRefused(acme, "needs portal.acme.names");
        assertRefused(acme + "    names: [other.example]", "one or more of portal.names");
        assertRefused(acme.replace("https", "http") + "    names: [desk.example]", "an https URL");
        assertRefused(named + "  acme: {names: [desk.example]}", "needs portal.acme.directory");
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
