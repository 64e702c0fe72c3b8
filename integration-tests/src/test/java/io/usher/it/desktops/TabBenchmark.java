package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.browser.BrowserScript;
import io.usher.it.browser.PortalScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Measurements with real desktops. They run only on request, and fail only if a desktop does. */
@Stories
@Tag("desktops")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("benchmark")
class TabBenchmark {
    private static final LabUser ALICE = LabUser.of("alice", 1);

    private final Workspace test;

    TabBenchmark(Workspace test) {
        this.test = test;
    }

    private record Stage(TestCluster cluster, DesktopHost host, DesktopPortals portals) {}

    private Stage startSite(List<LabUser> users) {
        BrowserScript.assumeTools();
        TestCluster cluster = test.start(DesktopStory.clusterWithLongTimeouts());
        DesktopLab lab = test.keep(DesktopLab.start(Path.of(".."), users));
        DesktopSite site = new DesktopSite(Installation.ofThisBuild().home(), cluster.endpoints());
        DesktopPortals portals = test.keep(new DesktopPortals(site, test.folder()));
        site.publish();
        DesktopHost host = lab.addPlainHost("h1", files -> {
            chooseXrdp(files, System.getProperty("usher.xrdp", ""));
            files.takeOneTimePasswords(lab.sourceTree());
            files.useSessionHelper();
            files.set("sesman.ini", "MaxSessions", "53");
            // Adds the session helper's channel, as usher host setup does.
            files.set("xrdp.ini", "cliprdr", "true\nusher=true");
        });
        site.startAgent(host);
        site.awaitHost(host);
        portals.reach(host);
        site.furnishPortal(ALICE);
        return new Stage(cluster, host, portals);
    }

    /** @param release trixie or trixie-backports; empty for the xrdp of this machine */
    private void chooseXrdp(HostFiles files, String release) {
        if (release.isEmpty()) {
            return;
        }
        Path debian = InstalledMachines.root("trixie");
        Path backport = test.folder().resolve("backport").toAbsolutePath();
        String unpack = """
                cd "$0/var/cache/apt/archives"
                for package in *xrdp_*bpo*.deb libopenh264-*.deb; do dpkg-deb --extract "$package" "$1"; done
                """;
        LabCommand.run(List.of("bash", "-ec", unpack, debian.toString(), backport.toString()));
        files.useSystems(release.equals("trixie") ? List.of(debian) : List.of(debian, backport));
    }

    /** The property has the numbers of desktops: {@code -Dusher.desktops=1,10,50}. */
    @Test
    @EnabledIfSystemProperty(named = "usher.desktops", matches = ".+")
    void manyDesktopsWorkInTabsAndThroughTheRdpPort() throws Exception {
        List<Integer> counts = Stream.of(System.getProperty("usher.desktops").split(",", -1))
                .map(Integer::valueOf)
                .toList();
        List<LabUser> users = IntStream.rangeClosed(1, Collections.max(counts))
                .mapToObj(number -> LabUser.of("user" + number, number))
                .toList();
        Stage stage = startSite(users);
        String tls = TestCertificate.of("127.0.0.1", test.folder()).yaml();
        Map<String, Object> facts = new TreeMap<>(facts(
                stage,
                List.of(stage.portals().start("g1", tls, ""), stage.portals().start("g2", tls, ""))));
        facts.put("counts", counts);
        facts.put("users", users);

        Path table = Path.of("target", "portal-figures.txt");
        Files.writeString(table, PortalScript.run(test.folder(), "portal-figures.mjs", stage.cluster(), facts));

        assertThat(table).content().contains("RDP port");
    }

    /** For {@code scripts/bench --tab}. The property names another installation, or is empty. */
    @Test
    @EnabledIfSystemProperty(named = "usher.beside", matches = ".*")
    void speedOfOneTab() throws Exception {
        Stage stage = startSite(List.of(ALICE));
        TestCertificate tls = TestCertificate.of("127.0.0.1", test.folder());
        List<RunningPortal> gateways = new ArrayList<>(List.of(stage.portals().start("g1", tls.yaml(), "")));
        String beside = System.getProperty("usher.beside");
        if (!beside.isEmpty()) {
            DesktopSite other = new DesktopSite(Path.of(beside), stage.cluster().endpoints());
            gateways.add(test.keep(new DesktopPortals(other, test.folder())).start("beside", tls.yaml(), ""));
        }
        Map<String, Object> facts = new TreeMap<>(facts(stage, gateways));
        facts.put("certificate", tls.folder().resolve("server.crt").toString());

        Path table = Path.of("target", "tab-speed.txt");
        Files.writeString(table, PortalScript.run(test.folder(), "portal-speed.mjs", stage.cluster(), facts));

        assertThat(table).content().contains("full HD, moving picture, frames a second");
    }

    @Test
    void launchOfASecondApplication(PortalLab lab) throws IOException {
        Path table = Files.writeString(Path.of("target", "applications.txt"), lab.playApplicationStory("launchTimes"));

        assertThat(table).content().contains("click to picture");
    }

    private static Map<String, ?> facts(Stage stage, List<RunningPortal> gateways) {
        return Map.of(
                "gateways",
                gateways.stream()
                        .map(one ->
                                Map.of("port", one.port(), "pid", one.process().pid()))
                        .toList(),
                "homes",
                List.of(stage.host().homes().toString()),
                "passwords",
                Map.of("alice", ALICE.password()));
    }
}
