package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.usher.it.browser.BrowserScript;
import io.usher.it.browser.PortalScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.signin.Nginx;
import io.usher.it.signin.TestCertificate;
import io.usher.it.signin.TestDirectory;
import io.usher.it.signin.TestProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real desktops of xrdp in a real Chromium, through two gateways. The story is {@code portal-desktop.mjs}. */
@Tag("desktops")
@Stories
class PortalIT {
    private static final Logger LOG = LoggerFactory.getLogger(PortalIT.class);

    private static final LabUser ALICE = LabUser.of("alice", 1);
    private static final LabUser BOB = LabUser.of("bob", 2);
    private static final LabUser CAROL = LabUser.of("carol", 3);
    private static final LabUser DAVE = LabUser.of("dave", 4);
    /** No host knows it, so that only a one-time password lets bob in. */
    private static final String PROVIDER_PASSWORD = "known to the provider alone";

    private static final String INITIAL_PASSWORD = "from the welcome letter";

    private final Workspace test;

    PortalIT(Workspace test) {
        this.test = test;
    }

    private record Stage(
            TestCluster cluster, DesktopLab lab, DesktopSite site, DesktopHost host, DesktopPortals portals) {}

    private Stage startSite(List<LabUser> users) {
        BrowserScript.assumeTools();
        TestCluster cluster = test.start(DesktopStory.clusterWithLongTimeouts());
        DesktopLab lab = test.keep(DesktopLab.start(Path.of(".."), users));
        DesktopSite site = new DesktopSite(Installation.ofThisBuild().home(), cluster.endpoints());
        DesktopPortals portals = test.keep(new DesktopPortals(site, test.folder()));
        cluster.awaitPrimary();
        site.publish();
        DesktopHost host = lab.addHost("h1", files -> files.set("sesman.ini", "MaxSessions", "53"));
        site.startAgent(host);
        site.awaitHost(host);
        portals.reach(host);
        site.furnishPortal(ALICE);
        return new Stage(cluster, lab, site, host, portals);
    }

    /** The host has no FUSE either, and takes no users until the story opens it. */
    private static DesktopHost addHostWithoutHelper(Stage stage) {
        DesktopHost host = stage.lab().addHost("h2", HostFiles::removeSessionHelper);
        host.machine().run("mount", "--bind", "/dev/null", "/usr/bin/fusermount3");
        stage.site().startAgent(host);
        stage.site().awaitHost(host);
        stage.site().open(host, false);
        stage.portals().reach(host);
        return host;
    }

    /** The account files are mount points, which cannot be replaced, so the host gets a copy of all of /etc first. */
    private static void changeAccounts(DesktopHost host, String commands) {
        host.machine().run("sh", "-c", "cp --archive /etc /tmp/etc && mount --bind /tmp/etc /etc && " + commands);
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void peopleSignInEachWayWorkInTheTabAndComeBackAfterGatewayAndPrimaryAreLost() throws Exception {
        Nginx.assumeInstalled();
        Stage stage = startSite(List.of(ALICE, BOB, CAROL, DAVE));
        DesktopHost plain = addHostWithoutHelper(stage);
        changeAccounts(stage.host(), "echo 'alice:" + INITIAL_PASSWORD + "' | chpasswd && chage --lastday 0 alice");
        changeAccounts(plain, "userdel alice");
        TestProvider provider =
                test.keep(TestProvider.start("127.0.0.1", test.folder())).user("bob", PROVIDER_PASSWORD);
        String signIn = waysToSignIn(provider);
        TestCertificate certificate = TestCertificate.of("127.0.0.1", test.folder());
        String tls = certificate.yaml();
        List<RunningPortal> gateways = List.of(
                stage.portals().start("g1", tls, signIn),
                stage.portals().start("g2", tls + "proxies: [" + Nginx.ADDRESS + "]\n", signIn));
        Nginx proxy = test.keep(Nginx.start(
                test.folder(), "https://127.0.0.1:" + gateways.get(1).port(), "$host:$server_port"));
        new TunnelStory(stage.lab(), stage.site(), stage.host(), DAVE)
                .tell(new TunnelStory.Gateways(
                        stage.portals().start("g3", tls, signIn),
                        gateways.get(1),
                        proxy.port(),
                        certificate.authority()));

        Map<String, Object> facts = new TreeMap<>(facts(stage, gateways));
        facts.put("initialPassword", INITIAL_PASSWORD);
        facts.put("alice", ALICE);
        facts.put(
                "hosts",
                List.of(Map.of("name", "h1", "enter", stage.host().machine().inside(List.of()))));
        facts.put("proxy", proxy.url());
        facts.put("homes", List.of(homes(stage.host()), homes(plain)));

        LOG.info("\n{}", PortalScript.run(test.folder(), "portal-desktop.mjs", stage.cluster(), facts));

        assertThat(accessRecordOf(ALICE, stage))
                .containsSubsequence(
                        "KIND_SIGN_IN 127.0.0.1   host-account",
                        "KIND_LAUNCH 127.0.0.1 resources/desktop hosts/h1 new-session",
                        "KIND_LOGON 127.0.0.1 resources/desktop hosts/h1 password",
                        "KIND_CONNECT 127.0.0.1 resources/desktop hosts/h1 ticket",
                        "KIND_DISCONNECT 127.0.0.1 resources/desktop hosts/h1 ",
                        "KIND_SESSION_END 127.0.0.1 resources/desktop hosts/h1 gone-from-host");
        assertThat(accessRecordOf(ALICE, stage))
                .filteredOn(event -> event.startsWith("KIND_SHADOW"))
                .map(event -> event.substring(event.lastIndexOf(' ') + 1))
                .containsExactly("view-declined", "view-accepted", "control-accepted");
        assertThat(provider.signOuts()).isEqualTo(1);
        assertThat(filesWith(ALICE.password(), test.folder(), stage.host().log("")))
                .isEmpty();
        assertThat(filesWith(CAROL.password(), test.folder(), plain.log(""))).isEmpty();
    }

    /** Read from the brokers that have outlived the primary. */
    private static List<String> accessRecordOf(LabUser user, Stage stage) throws IOException {
        String lines = new CommandLine(stage.cluster().endpoints()).run("report", "events", "--user=" + user.name());
        return new JsonMapper()
                .readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll().stream()
                        .map(event -> Stream.of("kind", "clientAddress", "resource", "host", "detail")
                                .map(field -> event.path(field).asText())
                                .collect(Collectors.joining(" ")))
                        .toList();
    }

    /** A measurement, which fails only if a desktop does: {@code -Dusher.desktops=1,10,50}. */
    @Test
    @Tag("benchmark")
    @EnabledIfSystemProperty(named = "usher.desktops", matches = ".+")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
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
    @Tag("benchmark")
    @EnabledIfSystemProperty(named = "usher.beside", matches = ".*")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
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

        assertThat(table).content().contains("40 ms, frames a second");
    }

    private String waysToSignIn(TestProvider provider) throws Exception {
        TestDirectory directory = test.keep(TestDirectory.start("127.0.0.1", test.folder()));
        directory.user("carol", CAROL.password()).group("accounting", "carol").group("staff", "accounting");
        return "sign-in:\n  host-accounts: true\n" + directory.yaml() + provider.yaml();
    }

    private Map<String, ?> facts(Stage stage, List<RunningPortal> gateways) {
        return Map.of(
                "gateways",
                gateways.stream()
                        .map(one ->
                                Map.of("port", one.port(), "pid", one.process().pid()))
                        .toList(),
                "brokerPids",
                stage.cluster().brokers().stream()
                        .collect(Collectors.toMap(
                                ServerProcess::id, broker -> broker.pid().orElseThrow())),
                "homes",
                List.of(homes(stage.host())),
                "passwords",
                Map.of("alice", ALICE.password(), "carol", CAROL.password()),
                "providerPassword",
                PROVIDER_PASSWORD);
    }

    private static String homes(DesktopHost host) {
        return host.log("").resolveSibling("home").toString();
    }

    /** Looks through the logs and stores of brokers, gateways and the host. */
    private static List<Path> filesWith(String secret, Path site, Path host) throws IOException {
        try (Stream<Path> ofSite = Files.walk(site);
                Stream<Path> ofHost = Files.walk(host)) {
            return Stream.concat(ofSite, ofHost)
                    .filter(file -> Files.isRegularFile(file) && !file.endsWith("site.json"))
                    .filter(file -> read(file).contains(secret))
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new AssertionError("cannot read " + file, e);
        }
    }
}
