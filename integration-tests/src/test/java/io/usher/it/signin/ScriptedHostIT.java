package io.usher.it.signin;

import static io.usher.it.cluster.TestCluster.aCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.browser.BrowserScript;
import io.usher.it.browser.PortalScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.node.gateway.directory.TestDirectory;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A tab in Chromium, and an agentless host that follows Microsoft's specifications. One gateway serves the tab, and
 * another one represents the host. The story is {@code portal-scripted-host.mjs}.
 */
@Stories
class ScriptedHostIT {
    private static final String PASSWORD = "correct horse";

    private final Workspace site;

    ScriptedHostIT(Workspace site) {
        this.site = site;
    }

    @Test
    void aTabLogsOnPrintsAndExplainsWhyItsHostEndsTheConnection() throws Exception {
        BrowserScript.assumeTools();
        TestCluster cluster = site.start(aCluster().withBrokers(1));
        TestDirectory directory =
                site.keep(TestDirectory.start("127.0.0.1", site.folder())).user("vera", PASSWORD);
        int port = FreePorts.next(3);
        startGateway(cluster, "portal", port, "sign-in:\n" + directory.yaml());
        startGateway(cluster, "agentless-hosts", port + 1, "ports: ['127.0.0.1:" + (port + 2) + "=windows']");
        Path tls = TestCertificate.withRsa("127.0.0.1", site.folder()).folder();
        Map<String, ?> facts = Map.of(
                "port",
                port,
                "password",
                PASSWORD,
                "certificate",
                tls.resolve("server.crt").toString(),
                "key",
                tls.resolve("server.key").toString());

        System.out.println(PortalScript.run(site.folder(), "portal-scripted-host.mjs", cluster, facts));

        assertThat(site.folder().resolve("portal.log"))
                .content()
                .containsPattern("user='vera' host=127.0.0.1 .*Remote Desktop Users \\(Set Error Info 0x9\\)")
                .contains("no licence server", "RD Connection Broker", "graphics pipeline")
                .doesNotContain("could not free", "malformed", PASSWORD);
    }

    /** @param section of the configuration that gets the listener */
    private void startGateway(TestCluster cluster, String section, int port, String more) throws IOException {
        Path file = Files.writeString(
                site.folder().resolve(section + ".yaml"),
                "brokers: ['%s']\n%s: {listen: '127.0.0.1:%d'}\n%s"
                        .formatted(cluster.endpoints().get(0).address(), section, port, more));
        String program = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        OsProcess gateway = ServerPrograms.listening(
                List.of(program, "gateway", "--config=" + file),
                port,
                site.folder().resolve(section + ".log"));
        site.<AutoCloseable>keep(() -> gateway.stop(Duration.ofSeconds(30)));
    }
}
