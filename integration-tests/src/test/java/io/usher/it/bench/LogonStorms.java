package io.usher.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import io.usher.it.client.Endpoint;
import io.usher.it.client.PortalClient;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.demo.RdpClient;
import io.usher.it.scale.BrokerFigures;
import io.usher.it.traffic.Farm;
import io.usher.it.tunnel.Download;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Sends users to one site, and measures what each costs. Users who are logged on stay connected. */
final class LogonStorms {

    static final String HEAD = "per second  median ms  p99 ms  brokers ms  gateway ms  agent ms  log bytes";

    /** Each takes three files of the agent, which often may open no more than 20,000. */
    private static final int BY_GRPC = 5_000;

    private static final int THROUGH_PORTAL = 250;
    private static final int ONE_BY_ONE = 200;
    private static final int ASSIGNMENTS = 10_000;
    private static final int AT_ONCE = 64;
    /** More sign-ins at a time from one address are refused. */
    private static final int BROWSERS = 12;

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final LogonSite site;
    private final UsherClient client;
    private final Queue<PortalClient> browsers = new ConcurrentLinkedQueue<>();

    private int turns;

    private interface Logon {
        void run(String user) throws Exception;
    }

    LogonStorms(LogonSite site) {
        this.site = site;
        Endpoint primary = site.cluster().awaitPrimary().endpoint();
        this.client = site.cluster()
                .client(Stream.concat(Stream.of(primary), site.cluster().endpoints().stream())
                        .toList());
    }

    /** Asks for a desktop and connects to the host. */
    String byGrpc() throws Exception {
        return byGrpc("grpc", BY_GRPC, AT_ONCE);
    }

    /** The same for users who come alone, so that no report of a host covers several of them. */
    String oneByOne() throws Exception {
        return byGrpc("alone" + ++turns + "-", ONE_BY_ONE, 1);
    }

    private String byGrpc(String prefix, int users, int atOnce) throws Exception {
        return measure(prefix, users, atOnce, user -> {
            Assignment assignment = assign(user);
            assertThat(RdpClient.isLetIn(site.keep(new Socket()), assignment.getEndpoint(), assignment.getTicket()))
                    .as(user)
                    .isTrue();
        });
    }

    /** Signs in with a password, reads the tiles, downloads the .rdp file and connects through a tunnel. */
    String throughPortal() throws Exception {
        SSLContext tls = site.browserTls();
        for (int number = 0; number < THROUGH_PORTAL; number++) {
            site.directory().user("portal" + number, LogonSite.PASSWORD);
        }
        return measure("portal", THROUGH_PORTAL, BROWSERS, user -> {
            PortalClient browser = new PortalClient(site.portalPort(), tls);
            site.keep(browser::close);
            browsers.add(browser);
            browser.signIn(user, LogonSite.PASSWORD);
            browser.tiles();
            String token = PortalClient.token(browser.rdpFile(Farm.DESKTOP));
            site.keep(Download.tunnelled(tls.getSocketFactory(), site.portalPort(), Download.Framing.WEBSOCKET, token))
                    .awaitData();
        });
    }

    /** Returns the browsers of those who have signed in. */
    List<PortalClient> browsers() {
        return List.copyOf(browsers);
    }

    /** Only asks for a desktop. Comes last, since these sessions stay pending. */
    String assignmentsAlone() throws Exception {
        return measure("absent", ASSIGNMENTS, AT_ONCE, this::assign);
    }

    private Assignment assign(String user) {
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/" + Farm.DESKTOP)
                .setClientName("bench")
                .setRequestId(Farm.newRequestId())
                .build();
        return Farm.must(client.call(SessionServiceGrpc.getAssignSessionMethod(), request, LIMIT))
                .getAssignment();
    }

    private String measure(String prefix, int users, int atOnce, Logon logon) throws Exception {
        ServerProcess primary = site.cluster().awaitPrimary();
        BrokerFigures.LogSize log = BrokerFigures.logSize(primary);
        List<Duration> before = site.processorTimes();
        long begin = System.nanoTime();
        double[] millis = run(prefix, users, atOnce, logon);
        awaitDesktops(IntStream.range(users - atOnce, users)
                .mapToObj(number -> prefix + number)
                .toList());
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<Duration> after = site.processorTimes();
        IntToDoubleFunction cpu =
                part -> after.get(part).minus(before.get(part)).toNanos() / 1e6 / users;
        return String.format(
                Locale.ROOT,
                "%,10.0f %,10.0f %,7.0f %11.2f %11.2f %9.2f %,10d",
                users / seconds,
                millis[users / 2],
                millis[users * 99 / 100],
                cpu.applyAsDouble(0),
                cpu.applyAsDouble(1),
                cpu.applyAsDouble(2),
                BrokerFigures.logSize(primary).since(log) / users);
    }

    /** Returns the time of each user in milliseconds, in ascending order. */
    private static double[] run(String prefix, int users, int atOnce, Logon logon) throws InterruptedException {
        List<Callable<Double>> all = IntStream.range(0, users)
                .<Callable<Double>>mapToObj(number -> () -> {
                    long begin = System.nanoTime();
                    logon.run(prefix + number);
                    return (System.nanoTime() - begin) / 1e6;
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(atOnce)) {
            return threads.invokeAll(all).stream()
                    .mapToDouble(Futures::getUnchecked)
                    .sorted()
                    .toArray();
        }
    }

    /** A host reports a desktop after it has admitted the user, so the last reports are still under way. */
    private void awaitDesktops(List<String> users) {
        for (String user : users) {
            ListSessionsRequest request =
                    ListSessionsRequest.newBuilder().setUser(user).build();
            await().atMost(LIMIT)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> Farm.must(client.call(SessionServiceGrpc.getListSessionsMethod(), request, LIMIT))
                            .getSessionsList()
                            .stream()
                            .allMatch(session -> session.getState() == Session.State.STATE_PENDING
                                    || session.getHostKey().startsWith("simulated")));
        }
    }
}
