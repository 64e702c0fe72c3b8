package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.node.api.FirstAnswer;
import io.usher.node.broker.config.PeerBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.telemetry.LogThreshold;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ListBrokersRequest;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A broker alone in its site, for tests that need a real log on a real disk, and connections to it. */
public final class LoneBroker implements AutoCloseable {

    private static final int PORTS = 5;

    private final BrokerNode node;
    private final ManagedChannel api;
    private final ManagedChannel peer;
    private final Address peerAddress;
    private final Address monitoring;
    private final Address http;

    private LoneBroker(ServerConfig config) throws Exception {
        this.peerAddress = config.self().peer();
        this.monitoring = config.monitoring().orElseThrow();
        this.http = config.api().http().orElseThrow();
        this.node = BrokerNode.start(config);
        this.api = connect(config.api().listen());
        this.peer = connect(peerAddress);
    }

    /** Starts one with an empty directory; it may not lead yet. */
    static LoneBroker start(Path directory) throws Exception {
        return new LoneBroker(config(directory, freePorts(), true));
    }

    /** Starts one with an empty directory and waits until it serves clients. */
    public static LoneBroker startServing(Path directory) throws Exception {
        return startServing(config(directory, freePorts(), true));
    }

    /** Starts one and waits until it serves clients. */
    public static LoneBroker startServing(ServerConfig config) throws Exception {
        LoneBroker broker = new LoneBroker(config);
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> !BrokerServiceGrpc.newBlockingStub(broker.api)
                        .listBrokers(ListBrokersRequest.getDefaultInstance())
                        .getBrokersList()
                        .isEmpty());
        return broker;
    }

    private static ManagedChannel connect(Address address) {
        return Grpc.newChannelBuilder(address.toString(), InsecureChannelCredentials.create())
                .build();
    }

    /** For clients and agents. */
    public Channel api() {
        return api;
    }

    /** For other brokers. */
    public Channel peer() {
        return peer;
    }

    /** Where it serves other brokers, host:port. */
    public String peerAddress() {
        return peerAddress.toString();
    }

    /** What it tells monitoring. */
    public HttpResponse<String> monitoring(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + monitoring + path))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    /** What it answers to a call over HTTP. */
    public HttpResponse<String> call(String method, String json, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + http + "/" + method))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }

    /** Registers a host whose agent is silent afterwards: it is lost only long after a test. */
    public void register(String host, String pool) {
        register(host, pool, host + ":3389");
    }

    /** The same, for a host that clients reach at an address of the test's own. */
    public void register(String host, String pool, String endpoint) {
        CompletableFuture<ConnectResponse> registered = new CompletableFuture<>();
        AgentServiceGrpc.newStub(api)
                .connect(new FirstAnswer<>(registered))
                .onNext(ConnectRequest.newBuilder()
                        .setRegister(ConnectRequest.Register.newBuilder()
                                .setHostId(host)
                                .setPool("pools/" + pool)
                                .setAgentInstance("first")
                                .setEndpoint(endpoint))
                        .build());
        assertThat(registered.join().hasRegistered()).isTrue();
    }

    @Override
    public void close() {
        api.shutdownNow();
        peer.shutdownNow();
        node.close();
    }

    /** Its configuration, with its data below a directory. */
    public static ServerConfig config(Path directory, List<Integer> ports, boolean firstStart) {
        Address api = new Address("127.0.0.1", ports.get(0));
        Address http = new Address("127.0.0.1", ports.get(4));
        PeerBroker self = peer("b1", ports);
        return new ServerConfig(
                "test",
                "b1",
                new ServerConfig.Storage(directory.resolve("b1"), firstStart, 16L << 20),
                new ServerConfig.Api(api, api, Optional.empty(), Optional.empty(), Optional.of(http), Optional.empty()),
                new ServerConfig.Security(List.of(), Optional.empty()),
                new ServerConfig.Group(List.of(self), Optional.empty(), Optional.empty(), Optional.empty()),
                new ServerConfig.Election(Duration.ofMillis(300), Duration.ofMillis(600)),
                new ServerConfig.Snapshots(1_000, 1L << 20, Duration.ofHours(1), 3),
                new ServerConfig.Limits(1_024, 32L << 20, 4L << 20, Duration.ofSeconds(10), Duration.ofMinutes(1)),
                Duration.ofSeconds(1),
                Optional.of(new Address("127.0.0.1", ports.get(3))),
                ServerConfig.Notifications.NONE,
                List.of(),
                LogThreshold.WARN);
    }

    /**
     * The configuration of b2, with its data below the same directory.
     *
     * @param group what it says of the site's brokers, of which it is told itself
     */
    public static ServerConfig another(
            ServerConfig first, Path directory, Function<PeerBroker, ServerConfig.Group> group) throws IOException {
        PeerBroker self = peer("b2", freePorts());
        Address api = self.api();
        return new ServerConfig(
                first.siteId(),
                "b2",
                new ServerConfig.Storage(
                        directory.resolve("b2"), true, first.storage().minimumFreeBytes()),
                new ServerConfig.Api(api, api, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                first.security(),
                group.apply(self),
                first.election(),
                first.snapshots(),
                first.limits(),
                first.pingInterval(),
                Optional.empty(),
                first.notifications(),
                List.of(),
                first.logLevel());
    }

    /** A broker of this machine. */
    public static PeerBroker peer(String id, List<Integer> ports) {
        return new PeerBroker(
                id,
                new Address("127.0.0.1", ports.get(0)),
                new Address("127.0.0.1", ports.get(1)),
                new Address("127.0.0.1", ports.get(2)));
    }

    /** As many as a broker listens on, that nobody listens on now. */
    public static List<Integer> freePorts() {
        int first = FreePorts.next(PORTS);
        return IntStream.range(first, first + PORTS).boxed().toList();
    }
}
