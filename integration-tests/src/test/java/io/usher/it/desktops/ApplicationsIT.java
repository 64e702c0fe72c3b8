package io.usher.it.desktops;

import io.usher.it.browser.BrowserScript;
import io.usher.it.browser.PortalScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.node.wire.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Published applications on two real xrdp hosts, in Chromium and in xfreerdp. The story is {@code applications.mjs}; it
 * leaves its screenshots in {@code target/pictures}.
 */
@Tag("desktops")
@Stories
class ApplicationsIT {
    private static final LabUser HELP_DESK = LabUser.of("helpdesk", 3);
    private static final List<LabUser> USERS = List.of(LabUser.of("alice", 1), LabUser.of("bob", 2), HELP_DESK);

    private final Workspace test;

    ApplicationsIT(Workspace test) {
        this.test = test;
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @SuppressWarnings("SystemOut")
    void everyTileDoesWhatItSaysInATabAndInAStockClient() throws IOException {
        BrowserScript.assumeTools();
        TestCluster cluster = test.start(DesktopStory.clusterWithLongTimeouts());
        DesktopLab lab = test.keep(DesktopLab.start(Path.of(".."), USERS));
        try {
            Map<String, Object> facts = startSite(cluster, lab);
            String report = PortalScript.run(test.folder(), "applications.mjs", cluster, facts);
            Files.writeString(Path.of("target", "applications.txt"), report);
            System.out.println(report);
        } finally {
            lab.keepLogs(Path.of("target", "applications-logs"));
        }
    }

    /** Returns what the story needs to know about the site. */
    private Map<String, Object> startSite(TestCluster cluster, DesktopLab lab) {
        DesktopSite site = new DesktopSite(Installation.ofThisBuild().home(), cluster.endpoints());
        DesktopPortals portals = test.keep(new DesktopPortals(site, test.folder()));
        site.publish();
        List<DesktopHost> hosts = List.of(lab.addHost("h1"), lab.addHost("h2"));
        hosts.forEach(site::startAgent);
        site.furnishPortal(HELP_DESK);
        site.publishApplications();
        hosts.forEach(site::awaitHost);
        hosts.forEach(portals::reach);
        String calculator = "127.0.0.1:" + FreePorts.next(1);
        Map<String, Object> facts = new TreeMap<>();
        facts.put(
                "port",
                portals.start("gateway", "", "ports: ['" + calculator + "=calc']\n")
                        .port());
        facts.put("calculatorAddress", calculator);
        facts.put("users", USERS);
        facts.put("hosts", hosts.stream().map(ApplicationsIT::describe).toList());
        facts.put("clientScreen", lab.ontoClientScreen());
        facts.put("clientHome", lab.clientHome().toString());
        facts.put(
                "brokerPids",
                cluster.brokers().stream()
                        .collect(Collectors.toMap(
                                ServerProcess::id, broker -> broker.pid().orElseThrow())));
        return facts;
    }

    private static Map<String, Object> describe(DesktopHost host) {
        return Map.of(
                "name", host.name(),
                "enter", host.machine().inside(List.of()),
                "agent", DesktopSite.agentCommand(host),
                "logs", host.log("").toString());
    }
}
