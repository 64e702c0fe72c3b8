package io.usher.it.browser;

import static io.usher.it.cluster.TestCluster.aCluster;

import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.signin.Nginx;
import io.usher.it.signin.Slapd;
import io.usher.node.oidc.TestProvider;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The pages of the portal in Chromium, with real gateways, a broker, OpenLDAP, nginx and an OpenID Connect provider
 * from npm. The story is {@code portal-pages.mjs}.
 */
@Stories
class PortalPagesIT {
    private static final String PASSWORD = "correct horse";

    private final Workspace site;

    PortalPagesIT(Workspace site) {
        this.site = site;
    }

    @Test
    void peopleSignInFindTheirTilesWaitForASeatAndReachTheConsoleByRole() throws Exception {
        BrowserScript.assumeTools();
        Slapd.assumeInstalled();
        Nginx.assumeInstalled();
        TestCluster cluster = site.start(aCluster().withBrokers(1));
        Slapd directory = site.keep(Slapd.start(site.folder(), PASSWORD));
        TestProvider provider = site.keep(TestProvider.start("127.0.0.1", site.folder()))
                .user("bob", PASSWORD, "helpdesk")
                .user("dora", PASSWORD);
        provider.changeIdTokens(claims -> claims.claim(
                "amr",
                "bob".equals(claims.getClaims().get("preferred_username")) ? List.of("pwd", "mfa") : List.of("pwd")));
        int port = FreePorts.next(1);
        String brokers = "--brokers=" + cluster.endpoints().get(0).address();
        Nginx proxy = site.keep(Nginx.start(site.folder(), "http://127.0.0.1:" + port, "$host:$server_port"));
        Path file = Files.writeString(
                site.folder().resolve("gateway.yaml"),
                "portal: {proxies: [" + Nginx.ADDRESS + "]}\nsign-in:\n" + directory.yamlWithAccount()
                        + provider.yaml());
        start("gateway", brokers, "--portal-listen=127.0.0.1:" + port, "--config=" + file);
        start(
                "agent",
                brokers,
                "--host-id=h",
                "--host-pool=desks",
                "--host-endpoint=127.0.0.1:" + FreePorts.next(1),
                "--source=simulate");

        Map<String, Object> told = new HashMap<>(startTlsGateway(brokers, directory));
        told.putAll(Map.of("port", port, "password", PASSWORD, "proxyOfPlain", proxy.url()));

        PortalScript.run(site.folder(), "portal-pages.mjs", cluster, told);
    }

    /** Its nginx has Debian's {@code Host $host}, which lacks the port. The story starts its provider. */
    private Map<String, Object> startTlsGateway(String brokers, Slapd directory) throws Exception {
        int port = FreePorts.next(2);
        String issuer = "http://localhost:" + (port + 1);
        Nginx proxy = site.keep(Nginx.start(site.folder(), "https://127.0.0.1:" + port, "$host"));
        Path secret = Files.writeString(site.folder().resolve("client.secret"), PASSWORD);
        Path file = Files.writeString(site.folder().resolve("tls-gateway.yaml"), """
                portal:
                  listen: 127.0.0.1:%d
                  proxies: [%s]
                  public-url: %s
                %ssign-in:
                %s  oidc:
                    issuer: %s
                    client-id: usher
                    client-secret-file: %s
                    scopes: [email, groups]
                    user-claim: email
                    domains: [corp.example]
                """.formatted(
                        port,
                        Nginx.ADDRESS,
                        proxy.url(),
                        TestCertificate.of("127.0.0.1", site.folder()).yaml().indent(2),
                        directory.yamlWithBindAs(),
                        issuer,
                        secret));
        start("gateway", brokers, "--config=" + file);
        return Map.of("tlsPort", port, "proxyOfTls", proxy.url(), "issuer", issuer);
    }

    private void start(String... words) {
        List<String> command = new ArrayList<>(
                List.of(Installation.ofThisBuild().home().resolve("bin/usher").toString()));
        command.addAll(List.of(words));
        OsProcess process = OsProcess.start(words[0], command, site.folder().resolve(words[0] + ".log"));
        site.<AutoCloseable>keep(() -> process.stop(Duration.ofSeconds(30)));
    }
}
