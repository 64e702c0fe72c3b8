package io.usher.node.gateway;

import static io.usher.node.gateway.BrokerErrors.error;
import static io.usher.node.gateway.BrokerErrors.overloaded;
import static io.usher.node.rdp.RdpBytes.NEGOTIATION;
import static io.usher.node.rdp.RdpBytes.assertClosed;
import static io.usher.node.rdp.RdpBytes.read;
import static io.usher.node.rdp.RdpBytes.request;
import static io.usher.node.rdp.RdpBytes.write;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.SessionHostStub;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Route;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Clients that know nothing of Usher, a door of a gateway, brokers and a session host, all over real sockets. The first
 * call takes many seconds in a JVM that has just started on a busy machine.
 */
@Timeout(120)
class AssigningRouterTest {
    private static final ListenerSettings.Limits LIMITS = new ListenerSettings.Limits(
            Duration.ofSeconds(60), Duration.ofSeconds(60), Duration.ofSeconds(60), 16, 16, 16);
    private static final String TICKET = "t".repeat(220);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<AssignSessionRequest> requests = Collections.synchronizedList(new ArrayList<>());
    private final SessionHostStub sessionHost;
    private final BrokerConnections connections;

    AssigningRouterTest() throws IOException {
        sessionHost = new SessionHostStub();
        connections = new BrokerSecurity.None().connections("test");
        opened.addAll(List.of(sessionHost, connections));
    }

    @AfterEach
    void close() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void bringsAClientThatOnlyNamesItsUserToTheAssignedHostWithTheTicket() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> granted()));
        try (Socket client = arrive(listener, "Cookie: mstshash=CORP\\Alice");
                Socket host = sessionHost.nextArrival(60)) {
            assertThat(read(host, 241)).isEqualTo(request(TICKET, NEGOTIATION));

            write(host, "0102");
            assertThat(read(client, 2)).isEqualTo("0102");
            write(client, "03");
            assertThat(read(host, 1)).isEqualTo("03");
        }
        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.getUser()).isEqualTo("alice");
            assertThat(request.getResource()).isEqualTo("resources/office");
            assertThat(request.getClientAddress()).isEqualTo("127.0.0.1");
            assertThat(request.getGateway()).isEqualTo("edge");
            assertThat(request.getUseKnownGroups()).isTrue();
        });
    }

    @Test
    void leavesOutTheCorrelationOfAClientWhichWouldNotFitBesideATicket() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> granted()));
        String correlated = "0108080003000000" + "06002400" + "11".repeat(32);
        try (Socket client = connect(listener)) {
            write(client, request("Cookie: mstshash=alice", correlated));
            try (Socket host = sessionHost.nextArrival(60)) {
                assertThat(read(host, 241)).isEqualTo(request(TICKET, NEGOTIATION));
            }
        }
    }

    @Test
    void takesNamesAsClientsWriteThem() throws Exception {
        RdpListener dropping = open(settings(false, 10), broker(request -> granted()));
        RdpListener keeping = open(settings(true, 10), broker(request -> granted()));
        for (RdpListener listener : List.of(dropping, keeping)) {
            for (String name : List.of("bob smith", "Alice@corp.example", "CORP\\alice")) {
                try (Socket client = arrive(listener, "Cookie: mstshash=" + name);
                        Socket host = sessionHost.nextArrival(60)) {
                    assertThat(client.isConnected() && host.isConnected()).isTrue();
                }
            }
        }

        assertThat(requests)
                .extracting(AssignSessionRequest::getUser)
                .containsExactly("bob smith", "alice", "alice", "bob smith", "alice@corp.example", "corp\\alice");
    }

    @Test
    void refusesClientsThatNameNobody() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> granted()));
        for (String text : List.of("Cookie: mstshash=", "Cookie: mstshash=CORP\\", "Cookie: msts=1.2.0000")) {
            try (Socket client = arrive(listener, text)) {
                assertClosed(client);
            }
        }
        try (Socket client = connect(listener)) {
            write(client, "030000130ee00000000000" + NEGOTIATION);
            assertClosed(client);
        }

        assertThat(listener.counters().refusedTotal()).isEqualTo(Map.of("no_user_name", 4L));
        assertThat(requests).isEmpty();
    }

    @Test
    void asksTheNextBrokerUnderTheSameRequestIdAndBeginsWithItNextTime() throws Exception {
        String down = broker(request -> {
            throw Status.UNAVAILABLE.asRuntimeException();
        });
        RdpListener listener = open(settings(false, 10), down, broker(request -> granted()));
        for (int visit = 0; visit < 2; visit++) {
            try (Socket client = arrive(listener, "Cookie: mstshash=alice");
                    Socket host = sessionHost.nextArrival(60)) {
                assertThat(client.isConnected() && host.isConnected()).isTrue();
            }
        }

        assertThat(requests).hasSize(3);
        assertThat(requests.get(1)).isEqualTo(requests.get(0));
        assertThat(requests.get(2).getRequestId()).isNotEqualTo(requests.get(1).getRequestId());
    }

    @Test
    void asksAgainWhereABrokerHadTooMuchToDo() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> {
            if (requests.size() == 1) {
                throw overloaded();
            }
            return granted();
        }));
        try (Socket client = arrive(listener, "Cookie: mstshash=alice");
                Socket host = sessionHost.nextArrival(60)) {
            assertThat(client.isConnected() && host.isConnected()).isTrue();
        }

        assertThat(requests).hasSize(2);
        assertThat(requests.get(1)).isEqualTo(requests.get(0));
    }

    @Test
    void tellsTheClientWhenTheBrokersRefuseOrNoneServesInTime() throws Exception {
        RdpListener refusing = open(settings(false, 10), broker(request -> {
            throw Status.RESOURCE_EXHAUSTED.asRuntimeException();
        }));
        RdpListener alone = open(settings(false, 10), Duration.ofMillis(500), "127.0.0.1:" + closedPort());
        for (RdpListener listener : List.of(refusing, alone)) {
            try (Socket client = arrive(listener, "Cookie: mstshash=alice")) {
                assertClosed(client);
            }
        }

        assertThat(refusing.counters().refusedTotal()).isEqualTo(Map.of("resource_exhausted", 1L));
        assertThat(alone.counters().refusedTotal().keySet()).hasSize(1).isSubsetOf("unavailable", "deadline_exceeded");
    }

    @Test
    void warnsOnceThatTheSiteRequiresASecondFactor() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> {
            throw error(Status.Code.PERMISSION_DENIED, "SECOND_FACTOR_REQUIRED");
        }));
        Logger log = (Logger) LoggerFactory.getLogger(AssigningRouter.class);
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        log.addAppender(said);
        opened.add(() -> log.detachAppender(said));

        for (String user : List.of("alice", "bob")) {
            try (Socket client = arrive(listener, "Cookie: mstshash=" + user)) {
                assertClosed(client);
            }
        }

        assertThat(said.list).singleElement().asString().contains("WARN", "requires a second factor");
    }

    @Test
    void tellsTheReasonOfARefusalOnOneLineOfTheLog() throws Exception {
        String refusing = broker(request -> {
            throw Status.INTERNAL
                    .withDescription("io exception\nChannel Pipeline")
                    .asRuntimeException();
        });

        assertThat(new SessionRequests(client(Duration.ofSeconds(60), refusing))
                        .ask(AssignSessionRequest.getDefaultInstance())
                        .toCompletableFuture()
                        .get(60, TimeUnit.SECONDS))
                .isEqualTo(new SessionRequests.Answer.Refused("internal", "io exception: Channel Pipeline"));
    }

    @Test
    void triesDirectRoutesInOrderAndNoneThatCouldLeadBack() throws Exception {
        Route gateway = route(Route.Kind.KIND_GATEWAY, sessionHost.address().getPort());
        Route broken = route(Route.Kind.KIND_DIRECT, closedPort());
        Route good = route(Route.Kind.KIND_DIRECT, sessionHost.address().getPort());
        RdpListener open = open(settings(false, 10), broker(request -> routed(gateway, broken, good)));
        RdpListener closed = open(settings(false, 10), broker(request -> routed(gateway, broken)));

        try (Socket client = arrive(open, "Cookie: mstshash=alice");
                Socket host = sessionHost.nextArrival(60)) {
            assertThat(read(host, 241)).isEqualTo(request(TICKET, NEGOTIATION));
            assertThat(client.isConnected()).isTrue();
        }
        try (Socket client = arrive(closed, "Cookie: mstshash=alice")) {
            assertClosed(client);
        }
        assertThat(closed.counters().refusedTotal()).isEqualTo(Map.of("session_host_down", 1L));
        assertThat(sessionHost.arrivals()).isEmpty();
    }

    @Test
    void letsOneAddressNameOnlySoManyUsers() throws Exception {
        RdpListener listener = open(settings(false, 1), broker(request -> granted()));
        for (int visit = 0; visit < 2; visit++) {
            try (Socket client = arrive(listener, "Cookie: mstshash=alice");
                    Socket host = sessionHost.nextArrival(60)) {
                assertThat(client.isConnected() && host.isConnected()).isTrue();
            }
        }
        try (Socket client = arrive(listener, "Cookie: mstshash=bob")) {
            assertClosed(client);
        }

        assertThat(listener.counters().refusedTotal()).containsEntry("too_many_users_of_address", 1L);
        assertThat(requests).hasSize(2);
    }

    @Test
    void givesEachOfManyPeopleWhoseNamesWereCutATicketOfTheirOwn() throws Exception {
        RdpListener listener = open(settings(false, 40), broker(request -> granted()));
        List<Socket> clients = new ArrayList<>();
        for (int number = 0; number < 16; number++) {
            Socket client = arrive(listener, "Cookie: mstshash=class2026");
            opened.add(client);
            clients.add(client);
        }
        for (Socket client : clients) {
            opened.add(sessionHost.nextArrival(60));
            assertThat(client.isConnected()).isTrue();
        }

        assertThat(requests)
                .extracting(AssignSessionRequest::getUser)
                .doesNotHaveDuplicates()
                .hasSize(16);
        assertThat(requests).extracting(AssignSessionRequest::getUser).contains("class2026", "class2026~127.0.0.1");
    }

    @Test
    void letsWhoeverIsNamedInARuleInAgainBeforeThereIsADesktop() throws Exception {
        RdpListener listener = open(settings(false, 10), broker(request -> {
            if (!request.getUser().equals("alexander")) {
                throw error(Status.Code.PERMISSION_DENIED, "ERROR_REASON_ACCESS_DENIED");
            }
            return granted();
        }));
        for (int visit = 0; visit < 2; visit++) {
            try (Socket client = arrive(listener, "Cookie: mstshash=alexander");
                    Socket host = sessionHost.nextArrival(60)) {
                assertThat(client.isConnected() && host.isConnected()).isTrue();
            }
        }

        assertThat(requests)
                .extracting(AssignSessionRequest::getUser)
                .containsExactly("alexander", "alexander~127.0.0.1", "alexander");
    }

    private static AssigningRouter.Settings settings(boolean keepsDomain, int usersPerAddress) {
        return new AssigningRouter.Settings("resources/office", "edge", keepsDomain, usersPerAddress);
    }

    private Assignment granted() {
        return Assignment.newBuilder()
                .setSession("sessions/s-1-0")
                .setEndpoint("127.0.0.1:" + sessionHost.address().getPort())
                .setTicket(TICKET)
                .build();
    }

    private Assignment routed(Route... routes) {
        return granted().toBuilder().addAllRoutes(List.of(routes)).build();
    }

    private static Route route(Route.Kind kind, int port) {
        return Route.newBuilder().setKind(kind).setEndpoint("127.0.0.1:" + port).build();
    }

    /** A port that nobody else gets meanwhile, and that takes no connection. */
    private int closedPort() throws IOException {
        Socket socket = new Socket();
        opened.add(socket);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket.getLocalPort();
    }

    /** Starts a broker that answers in this way, or throws, and returns its address. */
    private String broker(Function<AssignSessionRequest, Assignment> answer) throws IOException {
        Server server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new SessionServiceGrpc.SessionServiceImplBase() {
                    @Override
                    public void assignSession(
                            AssignSessionRequest request, StreamObserver<AssignSessionResponse> observer) {
                        requests.add(request);
                        try {
                            observer.onNext(AssignSessionResponse.newBuilder()
                                    .setAssignment(answer.apply(request))
                                    .build());
                            observer.onCompleted();
                        } catch (StatusRuntimeException e) {
                            observer.onError(e);
                        }
                    }
                })
                .build()
                .start();
        opened.add(server::shutdownNow);
        return "127.0.0.1:" + server.getPort();
    }

    private RdpListener open(AssigningRouter.Settings settings, String... brokers) throws IOException {
        return open(settings, Duration.ofSeconds(60), brokers);
    }

    private RdpListener open(AssigningRouter.Settings settings, Duration limit, String... brokers) throws IOException {
        SiteClient client = client(limit, brokers);
        AssigningRouter router = new AssigningRouter(
                settings, new SessionRequests(client), new LogonReports(client, new PrometheusRegistry()));
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        RdpListener listener = RdpListener.open(listen, AcceptedClients.DEFAULT, LIMITS, LIMITS.waiting(), router);
        opened.add(listener);
        return listener;
    }

    private SiteClient client(Duration timeout, String... brokers) {
        SiteClient client = connections.client(List.of(brokers), timeout);
        opened.add(client);
        return client;
    }

    private static Socket connect(RdpListener listener) throws IOException {
        return new Socket(listener.address().getAddress(), listener.address().getPort());
    }

    private static Socket arrive(RdpListener listener, String text) throws IOException {
        Socket client = connect(listener);
        write(client, request(text, NEGOTIATION));
        return client;
    }
}
