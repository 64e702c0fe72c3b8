package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Suppliers;
import io.usher.it.browser.PortalScript;
import io.usher.it.client.PortalClient;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.CleanSite;
import io.usher.it.fixture.Fixture;
import io.usher.it.fixture.Workspace;
import io.usher.it.signin.Nginx;
import io.usher.node.gateway.directory.TestDirectory;
import io.usher.node.oidc.TestProvider;
import io.usher.node.tls.ReloadedTls;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Three brokers, real xrdp hosts, and portals on loopback with every sign-in method. A story begins without sessions
 * and with empty home folders. New sessions go to h1, since h2 is drained. What only some stories need starts on first
 * use.
 */
final class PortalLab implements Fixture {
    static final LabUser ALICE = LabUser.of("alice", 1);
    static final LabUser BOB = LabUser.of("bob", 2);
    static final LabUser CAROL = LabUser.of("carol", 3);
    static final LabUser HELP_DESK = LabUser.of("helpdesk", 4);
    private static final List<LabUser> USERS = List.of(ALICE, BOB, CAROL, HELP_DESK);
    private static final String HOST_ACCOUNTS = "sign-in:\n  host-accounts: true\n";

    private final Workspace workspace;
    private final TestCluster cluster;
    private final DesktopLab machines;
    private final DesktopSite site;
    private final CommandLine usher;
    private final DesktopPortals portals;
    private final List<DesktopHost> hosts;
    private final List<DesktopHost> allHosts = new ArrayList<>();
    private final TestCertificate certificate;
    private final TestProvider provider;
    private final String signInMethods;
    private final CleanSite clean;
    private final String calculatorAddress = "127.0.0.1:" + FreePorts.next(1);
    private final Supplier<RunningPortal> gateway = Suppliers.memoize(this::startGateway);
    private final Supplier<RunningPortal> gatewayWithoutTls = Suppliers.memoize(this::startGatewayWithoutTls);
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private int gateways;

    PortalLab(Workspace workspace) throws Exception {
        this.workspace = workspace;
        cluster = workspace.start(DesktopStory.clusterWithLongTimeouts());
        machines = workspace.keep(DesktopLab.start(Path.of(".."), USERS));
        site = new DesktopSite(Installation.ofThisBuild().home(), cluster.endpoints());
        usher = new CommandLine(cluster.endpoints());
        portals = workspace.keep(new DesktopPortals(site, workspace.folder()));
        site.publish();

        hosts = List.of(machines.addHost("h1"), machines.addHost("h2"));
        allHosts.addAll(hosts);
        hosts.forEach(site::startAgent);
        site.furnishPortal(HELP_DESK);
        site.publishApplications();
        usher.run("resource", "create", "ledger", "--pool=desktops", "--display-name=Ledger", "--command-line=ledgr");

        certificate = TestCertificate.of("127.0.0.1", workspace.folder());
        provider = workspace.keep(TestProvider.start("127.0.0.1", workspace.folder()));
        TestDirectory directory = workspace.keep(TestDirectory.start("127.0.0.1", workspace.folder()));
        directory.user("carol", CAROL.password()).group("accounting", "carol").group("staff", "accounting");
        signInMethods = HOST_ACCOUNTS + directory.yaml() + provider.yaml();

        hosts.forEach(site::awaitHost);
        hosts.forEach(portals::reach);
        site.open(hosts.get(1), false);
        clean = new CleanSite(cluster);
    }

    DesktopLab machines() {
        return machines;
    }

    TestCluster cluster() {
        return cluster;
    }

    DesktopSite site() {
        return site;
    }

    /** Returns h1 and h2. */
    List<DesktopHost> hosts() {
        return hosts;
    }

    TestProvider provider() {
        return provider;
    }

    /** The gateway that the stories share. */
    RunningPortal gateway() {
        return gateway.get();
    }

    /** Starts another gateway, for a story that kills it. */
    RunningPortal startGateway() {
        gateways++;
        return portals.start("g" + gateways, certificate.yaml() + "proxies: [" + Nginx.ADDRESS + "]\n", signInMethods);
    }

    /** Its .rdp files lead to the hosts without a tunnel. */
    private RunningPortal startGatewayWithoutTls() {
        // It shares its name with the other gateways, and one whose file has lost its methods gets no default.
        return portals.start("without-tls", "", HOST_ACCOUNTS + "ports: ['" + calculatorAddress + "=calc']\n");
    }

    /** Starts a reverse proxy in front of the shared gateway. */
    Nginx startProxy() throws IOException, GeneralSecurityException {
        return Nginx.start(workspace.folder(), "https://127.0.0.1:" + gateway().port(), "$host:$server_port");
    }

    /** Publishes "Shell" for carol's nested group on h3, which has neither the session helper nor FUSE. */
    void ensureHostWithoutHelper() {
        if (allHosts.size() > hosts.size()) {
            return;
        }
        DesktopHost host = machines.addHost("h3", HostFiles::removeSessionHelper);
        allHosts.add(host);
        host.machine().run("mount", "--bind", "/dev/null", "/usr/bin/fusermount3");
        usher.run("pool", "create", "plain", "--counters=sessions", "--one-session-per-user=false");
        site.startAgent(host, "plain", "");
        usher.run(
                "resource",
                "create",
                "shell",
                "--pool=plain",
                "--display-name=Shell",
                "--command-line=/bin/sh /etc/xrdp/card.sh",
                "--rule=staff: allow; group=staff",
                "--default-rule=deny");
        site.awaitHost(host);
        portals.reach(host);
        clean.expectCurrentSettings();
    }

    /** Adds a host to the desktop's pool for this story, so that no later story meets the damage done to it. */
    DesktopHost addTemporaryHost(String name, String agentSettings) {
        DesktopHost host = machines.addHost(name);
        site.startAgent(host, DesktopSite.POOL, agentSettings);
        undo.push(() -> {
            host.machine().run("pkill", "--exact", "java");
            Waiting.until(
                    name + " is lost",
                    TrialSite.LIMIT,
                    () -> usher.run("host", "get", name).contains("STATE_LOST"));
            usher.run("host", "remove", name, "--yes");
        });
        site.awaitHost(host);
        portals.reach(host);
        return host;
    }

    /** Signs in at a gateway, and returns the text of the desktop's .rdp file. */
    String downloadRdpFile(LabUser user, RunningPortal gateway) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(certificate.authority())}, null);
        PortalClient portal = new PortalClient(gateway.port(), tls);
        portal.signIn(user.name(), user.password());
        return portal.rdpFile("desktop");
    }

    /** Runs a story of {@code portal-stories.mjs}. */
    void playDesktopStory(String story) throws IOException {
        playDesktopStory(story, Map.of());
    }

    /** The same, with further fields in the script's {@code site}. */
    void playDesktopStory(String story, Map<String, ?> more) throws IOException {
        playStory("portal-stories.mjs", story, more);
    }

    /** Runs a story of any script at the shared gateway, and returns what it printed. */
    String playStory(String script, String story, Map<String, ?> more) throws IOException {
        Map<String, Object> facts =
                facts(story, "https://127.0.0.1:" + gateway().port() + "/");
        facts.putAll(more);
        return play(script, facts);
    }

    /** Runs a story of {@code application-stories.mjs}, and returns what it printed. */
    String playApplicationStory(String story) throws IOException {
        return play(
                "application-stories.mjs",
                facts(story, "http://127.0.0.1:" + gatewayWithoutTls.get().port() + "/"));
    }

    private String play(String script, Map<String, ?> facts) throws IOException {
        String printed = PortalScript.run(workspace.folder(), script, cluster, facts);
        List<Path> folders = new ArrayList<>(List.of(workspace.folder()));
        allHosts.forEach(host -> folders.add(host.log("")));
        assertThat(FileSearch.filesWith(USERS.stream().map(LabUser::password).toList(), folders))
                .as("only the script's input has a password, and no log or store")
                .containsExactly(workspace.folder().resolve("site.json"));
        return printed;
    }

    private Map<String, Object> facts(String story, String portal) {
        Map<String, Object> facts = new TreeMap<>();
        facts.put("story", story);
        facts.put("portal", portal);
        facts.put("calculatorAddress", calculatorAddress);
        facts.put("users", USERS.stream().collect(Collectors.toMap(LabUser::name, user -> user)));
        facts.put("passwords", USERS.stream().collect(Collectors.toMap(LabUser::name, LabUser::password)));
        facts.put("hosts", hosts.stream().map(PortalLab::describe).toList());
        facts.put(
                "homes", allHosts.stream().map(host -> host.homes().toString()).toList());
        facts.put("clientScreen", machines.ontoClientScreen());
        facts.put("clientHome", machines.clientHome().toString());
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

    /** Returns a user's events in the access record, oldest first, including those of earlier stories. */
    List<String> accessRecordOf(LabUser user) throws IOException {
        String lines = usher.run("report", "events", "--user=" + user.name());
        return new JsonMapper()
                .readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll().stream()
                        .map(event -> Stream.of("kind", "clientAddress", "resource", "host", "detail")
                                .map(field -> event.path(field).asText())
                                .collect(Collectors.joining(" ")))
                        .toList();
    }

    @Override
    public void reset() {
        cluster.start();
        site.endAllSessions();
        allHosts.forEach(host -> host.clearUsers(USERS));
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
        cluster.awaitEveryBroker();
    }

    @Override
    public List<String> leftovers() {
        return clean.leftovers();
    }

    @Override
    public void saveLogs() {
        machines.keepLogs(workspace.folder().resolve("lab"));
    }
}
