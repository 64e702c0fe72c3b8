package io.usher.it.bench;

import com.google.protobuf.FieldMask;
import com.google.protobuf.util.Durations;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.SiteTls;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.traffic.Farm;
import io.usher.node.agent.process.SimulatedHosts;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.GetSessionResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.UpdatePoolRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A site under measurement: three broker processes, and hosts with more seats than the measurements need. Every
 * assignment is a new session of a new user. No user arrives, so the lease of a session runs out after a while and the
 * number of sessions stays bounded; a round of measurements begins when none is left.
 */
public final class UsherSite implements ReplicatedServers {

    private static final int HOSTS = 16;
    private static final int SEATS = 100_000;
    private static final Duration TICKET_LIFETIME = Duration.ofSeconds(8);
    private static final long LONGEST_TICKET_SECONDS = 60;

    /** Long enough for agents to ping while the processors are busy. */
    private static final Duration HOST_LEASE = Duration.ofSeconds(6);

    private static final Duration LOST_AFTER = Duration.ofSeconds(8);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);
    private static final int FEW_ENTRIES = 100;
    private static final Duration DRAIN_LIMIT = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final List<Endpoint> endpoints;
    private final UsherClient client;
    private final SimulatedHosts hosts;
    private final AtomicLong users = new AtomicLong();

    private final Startup startup;

    private UsherSite(TestCluster cluster, Optional<SiteTls> tls, long started) {
        this.cluster = cluster;
        this.endpoints = cluster.endpoints();
        this.client = cluster.client();
        cluster.awaitPrimary();
        this.startup = Startup.since(started, pids());
        Farm.setLeases(client, HOST_LEASE, LOST_AFTER);
        Farm.setUp(
                client,
                Pool.newBuilder()
                        .setMaxSessionsPerHost(SEATS)
                        .setTicketLifetime(Durations.fromSeconds(TICKET_LIFETIME.toSeconds())));
        this.hosts = startHosts(tls);
        Waiting.until("all hosts registered", LIMIT, () -> pool().getHostCount() == HOSTS);
    }

    private SimulatedHosts startHosts(Optional<SiteTls> tls) {
        try {
            BrokerSecurity security = new BrokerSecurity.None();
            if (tls.isPresent()) {
                TlsDirectory own = tls.get().admitHosts(client, "bench", HOSTS);
                security = new BrokerSecurity.MutualTls(own.authority(), own.clientCertificate(), own.clientKey());
            }
            return SimulatedHosts.start(new SimulatedHosts.Settings(
                    HOSTS,
                    new HostId("bench"),
                    new PoolId(Farm.POOL),
                    addresses(),
                    security,
                    0,
                    SEATS,
                    0,
                    Optional.empty()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the simulated hosts", e);
        }
    }

    /**
     * Starts three brokers of that kind with the options of {@code usher server}, and their hosts.
     *
     * @param jvmOptions override those options
     */
    public static UsherSite start(ClusterBuilder kind, Path folder, List<String> jvmOptions) {
        kind.withBrokers(3).asInProduction().withJvmOptions(jvmOptions.toArray(String[]::new));
        long started = System.nanoTime();
        return new UsherSite(kind.startIn(folder), kind.tls(), started);
    }

    /** Returns the JVM options for a fixed heap, such as 2g; none if there is no size. */
    public static List<String> fixedHeap(Optional<String> size) {
        return size.map(fixed -> List.of("-Xmx" + fixed, "-Xms" + fixed)).orElse(List.of());
    }

    @Override
    public Startup startup() {
        return startup;
    }

    @Override
    public void killPrimary() {
        cluster.killPrimary();
    }

    /** The brokers. */
    public TestCluster cluster() {
        return cluster;
    }

    /** Waits until every broker is up and has applied almost everything that is committed. */
    @Override
    public void awaitAllCaughtUp() {
        Waiting.until("all brokers caught up", RECOVERY_LIMIT, () -> {
            Map<String, BrokerStatus> statuses = cluster.statuses();
            long highest = statuses.values().stream()
                    .mapToLong(BrokerStatus::getCommitIndex)
                    .max()
                    .orElse(0);
            return statuses.size() == cluster.brokers().size()
                    && statuses.values().stream().allMatch(status -> highest - status.getAppliedIndex() < FEW_ENTRIES);
        });
        cluster.awaitPrimary();
    }

    /** Returns the addresses of the first brokers. */
    @Override
    public List<String> addresses() {
        return endpoints.stream().map(Endpoint::address).toList();
    }

    @Override
    public ManagedChannel connect(String address) {
        return ProbeTarget.channel(address, endpoints.getFirst().credentials());
    }

    @Override
    public Write<?, ?> nextWrite() {
        return new Write<>(SessionServiceGrpc.getAssignSessionMethod(), assignment());
    }

    /** Process ids of all brokers. */
    @Override
    public List<Long> pids() {
        return cluster.brokers().stream()
                .map(ServerProcess::pid)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public String primary() {
        return cluster.awaitPrimary().endpoint().address();
    }

    /** Returns the term of the current primary. Every change of the primary raises it. */
    long term() {
        return cluster.statusOf(cluster.awaitPrimary()).getTerm();
    }

    /** Returns a target for assignments of new users. */
    GrpcTarget<AssignSessionRequest, AssignSessionResponse> assignments(int inFlight) {
        return new GrpcTarget<>(
                this::connectToPrimary, inFlight, SessionServiceGrpc.getAssignSessionMethod(), this::assignment);
    }

    /** Returns a target for linearizable reads of one session. */
    GrpcTarget<GetSessionRequest, GetSessionResponse> reads(int inFlight) {
        String session = Farm.must(client.call(SessionServiceGrpc.getAssignSessionMethod(), assignment(), LIMIT))
                .getAssignment()
                .getSession();
        GetSessionRequest request =
                GetSessionRequest.newBuilder().setName(session).build();
        return new GrpcTarget<>(
                this::connectToPrimary, inFlight, SessionServiceGrpc.getGetSessionMethod(), () -> request);
    }

    /**
     * Returns a target for the health check of the same server: it involves no broker logic, so it serves as a plain
     * gRPC echo.
     */
    GrpcTarget<HealthCheckRequest, HealthCheckResponse> echo(int inFlight) {
        return new GrpcTarget<>(
                this::connectToPrimary, inFlight, HealthGrpc.getCheckMethod(), HealthCheckRequest::getDefaultInstance);
    }

    /** Returns a request of a new user. */
    AssignSessionRequest assignment() {
        long user = users.incrementAndGet();
        return AssignSessionRequest.newBuilder()
                .setUser("user-" + user)
                .setResource("resources/" + Farm.DESKTOP)
                .setClientName("bench")
                .setRequestId("bench-" + user)
                .build();
    }

    /**
     * Lets the leases of the next sessions end after that time: in a real site users arrive, and the end of a lease is
     * not part of an assignment. A lease lasts as long as the ticket, and then as long as a host may be silent.
     */
    @Override
    public void putOffWork(Duration time) {
        long seconds = Math.min(Math.max(1, time.minus(LOST_AFTER).toSeconds() + 1), LONGEST_TICKET_SECONDS);
        Farm.must(client.call(
                PoolServiceGrpc.getUpdatePoolMethod(),
                UpdatePoolRequest.newBuilder()
                        .setPool(Pool.newBuilder()
                                .setName("pools/" + Farm.POOL)
                                .setTicketLifetime(Durations.fromSeconds(seconds)))
                        .setUpdateMask(FieldMask.newBuilder().addPaths("ticket_lifetime"))
                        .setRequestId(Farm.newRequestId())
                        .build(),
                LIMIT));
    }

    /** Waits until the sessions of earlier measurements have ended. */
    @Override
    public void awaitRest() {
        Waiting.until("an empty site", DRAIN_LIMIT, () -> pool().getSessionCount() == 0);
    }

    private Pool pool() {
        GetPoolResponse response = Farm.must(client.call(
                PoolServiceGrpc.getGetPoolMethod(),
                GetPoolRequest.newBuilder().setName("pools/" + Farm.POOL).build(),
                LIMIT));
        return response.getPool();
    }

    @Override
    public void close() {
        hosts.close();
        cluster.close();
    }
}
