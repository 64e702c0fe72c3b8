package io.usher.it.browser;

import static io.usher.it.cluster.TestCluster.aCluster;

import io.usher.it.SiteExtension;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.signin.TestDirectory;
import io.usher.it.signin.TestProvider;
import io.usher.node.wire.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The pages of the portal in Chromium, with a real gateway and broker. The story is {@code portal-pages.mjs}. */
class PortalPagesIT {
    private static final String PASSWORD = "correct horse";

    @RegisterExtension
    private final SiteExtension site = new SiteExtension();

    @Test
    void peopleSignInFindTheirTilesWaitForASeatAndReachTheConsoleByRole() throws Exception {
        BrowserScript.assumeTools();
        TestCluster cluster = site.start(aCluster().withBrokers(1));
        TestDirectory directory = site.keep(TestDirectory.start("127.0.0.1", site.folder()));
        directory.user("carol", PASSWORD).group("accounting", "carol").group("staff", "accounting");
        TestProvider provider =
                site.keep(TestProvider.start("127.0.0.1", site.folder())).user("bob", PASSWORD, "helpdesk");
        int port = FreePorts.next(1);
        String brokers = "--brokers=" + cluster.endpoints().get(0).address();
        Path file = Files.writeString(
                site.folder().resolve("gateway.yaml"), "sign-in:\n" + directory.yaml() + provider.yaml());
        start("gateway", brokers, "--portal-listen=127.0.0.1:" + port, "--config=" + file);
        start(
                "agent",
                brokers,
                "--host-id=h",
                "--host-pool=desks",
                "--host-endpoint=127.0.0.1:" + FreePorts.next(1),
                "--source=simulate");

        PortalScript.run(site.folder(), "portal-pages.mjs", cluster, Map.of("port", port, "password", PASSWORD));
    }

    private void start(String... words) {
        List<String> command = new ArrayList<>(
                List.of(Installation.ofThisBuild().home().resolve("bin/usher").toString()));
        command.addAll(List.of(words));
        OsProcess process = OsProcess.start(words[0], command, site.folder().resolve(words[0] + ".log"));
        site.<AutoCloseable>keep(() -> process.stop(Duration.ofSeconds(30)));
    }
}
