package io.usher.it.scale;

import com.google.protobuf.util.Durations;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.usher.it.bench.ProcessorTime;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.UpdatePoolRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Three broker processes with one pool, its hosts and its users.
 *
 * @param logons go to the broker that was the primary at the start
 */
record ScaleSite(TestCluster cluster, UsherClient client, LightHosts hosts, NewUsers logons) implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(90);

    /** Longer than a measurement, so that no session ends by itself. */
    private static final Duration LOST_AFTER = Duration.ofHours(1);

    private static final int MAX_SEATS = 100_000;

    static ScaleSite start(ClusterBuilder brokers, Path folder) {
        TestCluster cluster = brokers.startIn(folder);
        try {
            cluster.awaitEveryBroker();
            Endpoint primary = cluster.awaitPrimary().endpoint();
            UsherClient client = cluster.client();
            Farm.setLeases(client, LightHosts.PING_INTERVAL.multipliedBy(4), LOST_AFTER);
            Farm.setUp(
                    client,
                    Pool.newBuilder().setMaxSessionsPerHost(MAX_SEATS).setTicketLifetime(Durations.fromSeconds(60)));
            return new ScaleSite(cluster, client, new LightHosts(), new NewUsers(primary));
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    static ManagedChannel connect(Endpoint broker) {
        return NettyChannelBuilder.forAddress(broker.host(), broker.port())
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .build();
    }

    static long pid(ServerProcess broker) {
        return broker.pid().orElseThrow(() -> new IllegalStateException(broker + " has ended; see " + broker.log()));
    }

    /** Returns the processor time of all brokers so far, without JIT compilation, which is temporary. */
    Duration processorTime() {
        List<Long> pids = cluster.brokers().stream().map(ScaleSite::pid).toList();
        return ProcessorTime.of(pids).minus(ProcessorTime.ofCompilers(pids));
    }

    void setSeatsPerHost(int seats) {
        Farm.must(client.call(
                PoolServiceGrpc.getUpdatePoolMethod(),
                UpdatePoolRequest.newBuilder()
                        .setPool(Pool.newBuilder().setName("pools/" + Farm.POOL).setMaxSessionsPerHost(seats))
                        .setRequestId(Farm.newRequestId())
                        .build(),
                LIMIT));
    }

    void liftLimitOfSeats() {
        setSeatsPerHost(MAX_SEATS);
    }

    GetPoolResponse pool() {
        return Farm.must(client.call(
                PoolServiceGrpc.getGetPoolMethod(),
                GetPoolRequest.newBuilder().setName("pools/" + Farm.POOL).build(),
                LIMIT));
    }

    void requireSessions(int expected) {
        int found = pool().getPool().getSessionCount();
        if (found != expected) {
            throw new IllegalStateException("expected " + expected + " sessions in the site, found " + found);
        }
    }

    void logOffEverybody() throws InterruptedException {
        hosts.all(LightHost::logOffEverybody);
        requireSessions(0);
    }

    @Override
    public void close() {
        logons.close();
        hosts.close();
        cluster.close();
    }
}
