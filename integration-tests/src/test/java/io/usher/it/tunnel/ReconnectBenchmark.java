package io.usher.it.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.it.client.Endpoint;
import io.usher.it.client.PortalClient;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.Closing;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.Farm;
import io.usher.node.agent.process.SimulatedHosts;
import io.usher.node.gateway.directory.TestDirectory;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A thousand users at one address lose their gateway, and all reopen their tunnels through another one at once. The
 * property {@code usher.report} names a file for the result.
 */
@Stories
@Tag("benchmark")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ReconnectBenchmark {

    private static final int USERS = 1000;
    private static final int HOSTS = 20;
    private static final int PARALLEL_SIGN_INS = 12;
    private static final String PASSWORD = "a password";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Workspace workspace;
    private final TestCertificate certificate;
    private final Queue<Download> tunnels = new ConcurrentLinkedQueue<>();
    private final Queue<PortalClient> idleBrowsers = new ConcurrentLinkedQueue<>();
    private final Queue<String> refusals = new ConcurrentLinkedQueue<>();

    private record Gateway(int port, OsProcess process) {
        Duration cpuTime() {
            return ProcessHandle.of(process.pid())
                    .flatMap(handle -> handle.info().totalCpuDuration())
                    .orElseThrow();
        }
    }

    ReconnectBenchmark(Workspace workspace) throws Exception {
        this.workspace = workspace;
        this.certificate = TestCertificate.of("127.0.0.1", workspace.folder());
    }

    @Test
    void allUsersReturnThroughAnotherGateway() throws Exception {
        TestCluster cluster =
                workspace.start(TestCluster.aCluster().withBrokers(3).asInProduction());
        UsherClient client = startHosts(cluster);
        TestDirectory directory = workspace.keep(TestDirectory.start("127.0.0.1", workspace.folder()));
        Gateway doomed = startGateway("doomed", cluster, directory);
        Gateway survivor = startGateway("survivor", cluster, directory);
        workspace.<AutoCloseable>keep(() -> Closing.all(List.copyOf(tunnels)));
        List<String> tokens = connectUsers(doomed, directory);
        Set<String> sessions = awaitActiveSessions(client);

        Duration cpuBefore = survivor.cpuTime();
        List<Duration> times = failOver(tokens, doomed, survivor);

        report(times, survivor.cpuTime().minus(cpuBefore));
        assertThat(awaitActiveSessions(client)).isEqualTo(sessions);
        assertThat(Set.copyOf(refusals)).isEmpty();
    }

    private UsherClient startHosts(TestCluster cluster) throws IOException {
        cluster.awaitPrimary();
        UsherClient client = workspace.keep(cluster.client());
        Farm.setUp(client, Pool.newBuilder().setMaxSessionsPerHost(USERS));
        // Hosts that are started together share one thread, which would have to verify all tickets.
        for (int number = 0; number < HOSTS; number++) {
            workspace.keep(SimulatedHosts.start(new SimulatedHosts.Settings(
                    1,
                    new HostId("host" + number),
                    new PoolId(Farm.POOL),
                    brokers(cluster),
                    new BrokerSecurity.None(),
                    0,
                    0,
                    0,
                    Optional.empty())));
        }
        Waiting.until("the hosts are up", LIMIT, () -> Farm.hostsUp(client) == HOSTS);
        return client;
    }

    private static List<String> brokers(TestCluster cluster) {
        return cluster.endpoints().stream().map(Endpoint::address).toList();
    }

    private Gateway startGateway(String name, TestCluster cluster, TestDirectory directory) throws IOException {
        int port = FreePorts.next(1);
        Path file = Files.writeString(
                workspace.folder().resolve(name + ".yaml"),
                "portal:\n  listen: 127.0.0.1:" + port + "\n"
                        + certificate.yaml().indent(2) + "sign-in:\n" + directory.yaml());
        Path log = workspace.folder().resolve(name + ".log");
        String usher = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        OsProcess process = OsProcess.start(
                name,
                List.of(usher, "gateway", "--config=" + file, "--brokers=" + String.join(",", brokers(cluster))),
                log);
        workspace.<AutoCloseable>keep(process::kill);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log).content().contains("the portal is at"));
        return new Gateway(port, process);
    }

    /** Returns the tokens of their files. */
    private List<String> connectUsers(Gateway gateway, TestDirectory directory) throws Exception {
        SSLContext tls = clientTls();
        ExecutorService browsers = Executors.newFixedThreadPool(PARALLEL_SIGN_INS);
        workspace.<AutoCloseable>keep(browsers::shutdownNow);
        List<Future<String>> tokens = new ArrayList<>();
        for (int number = 0; number < USERS; number++) {
            String user = "user" + number;
            directory.user(user, PASSWORD);
            tokens.add(browsers.submit(() -> signInAndConnect(tls, gateway, user)));
        }
        return tokens.stream().map(Futures::getUnchecked).toList();
    }

    private String signInAndConnect(SSLContext tls, Gateway gateway, String user) throws Exception {
        PortalClient portal =
                Objects.requireNonNullElseGet(idleBrowsers.poll(), () -> new PortalClient(gateway.port(), tls));
        portal.signIn(user, PASSWORD);
        String token = PortalClient.token(portal.rdpFile(Farm.DESKTOP));
        portal.forgetCookies();
        idleBrowsers.add(portal);
        connect(tls, gateway, token);
        return token;
    }

    private SSLContext clientTls() throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(certificate.authority())}, null);
        return tls;
    }

    private void connect(SSLContext tls, Gateway gateway, String token) throws IOException {
        Download tunnel = Download.tunnelled(tls.getSocketFactory(), gateway.port(), Download.Framing.WEBSOCKET, token);
        tunnels.add(tunnel);
        tunnel.awaitData();
    }

    /** Returns the times from the kill until each user's host has answered, in ascending order. */
    private List<Duration> failOver(List<String> tokens, Gateway doomed, Gateway survivor) throws Exception {
        ExecutorService users = Executors.newFixedThreadPool(USERS);
        workspace.<AutoCloseable>keep(users::shutdownNow);
        CompletableFuture<Long> killed = new CompletableFuture<>();
        List<Future<Duration>> returns = new ArrayList<>();
        for (String token : tokens) {
            // A context for each user, so that nobody resumes another's TLS session.
            SSLContext tls = clientTls();
            returns.add(users.submit(() -> reconnect(tls, survivor, token, killed.get())));
        }
        long start = System.nanoTime();
        doomed.process().kill();
        killed.complete(start);
        return returns.stream().map(Futures::getUnchecked).sorted().toList();
    }

    private Duration reconnect(SSLContext tls, Gateway gateway, String token, long start) throws InterruptedException {
        while (System.nanoTime() - start < LIMIT.toNanos()) {
            try {
                connect(tls, gateway, token);
                return Duration.ofNanos(System.nanoTime() - start);
            } catch (IOException e) {
                refusals.add(e.toString());
                Thread.sleep(RETRY_DELAY.toMillis());
            }
        }
        throw new IllegalStateException("a user never came back: " + Set.copyOf(refusals));
    }

    private static Set<String> awaitActiveSessions(UsherClient client) {
        ListSessionsRequest request = ListSessionsRequest.newBuilder()
                .setState(Session.State.STATE_ACTIVE)
                .setPageSize(USERS)
                .build();
        return await().atMost(LIMIT)
                .until(
                        () -> Farm.must(client.call(SessionServiceGrpc.getListSessionsMethod(), request, LIMIT))
                                .getSessionsList()
                                .stream()
                                .filter(session -> !session.getHostKey().isEmpty())
                                .map(Session::getName)
                                .collect(Collectors.toSet()),
                        names -> names.size() == USERS);
    }

    private void report(List<Duration> times, Duration gatewayCpu) throws IOException {
        String text = String.format(
                Locale.ROOT,
                "%,d tunnels from one address, gateway killed: half back after %.1f s, all after %.1f s, %d refusals,"
                        + " %.1f s of CPU time in the gateway%n",
                USERS,
                times.get(USERS / 2 - 1).toMillis() / 1e3,
                times.get(USERS - 1).toMillis() / 1e3,
                refusals.size(),
                gatewayCpu.toMillis() / 1e3);
        System.out.print(text);
        String file = System.getProperty("usher.report", "");
        if (!file.isEmpty()) {
            Files.writeString(Path.of(file), text);
        }
    }
}
