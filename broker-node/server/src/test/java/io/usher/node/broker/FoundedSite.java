package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.usher.node.broker.config.PeerBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.power.DriverSettings;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Brokers of this process that are each told something of their own about the site. */
final class FoundedSite implements AutoCloseable {

    private final Path folder;
    private final Optional<ServerConfig.Election> election;
    private final Map<String, List<Integer>> ports = new HashMap<>();
    private final Map<String, PeerBroker> listening = new HashMap<>();
    private final List<Start> starts = new ArrayList<>();
    private final List<DriverSettings> drivers = new ArrayList<>();

    /** A start that may take as long as others are missing. */
    final class Start {
        private final ServerConfig config;
        private final CompletableFuture<BrokerNode> node = new CompletableFuture<>();
        private final Thread thread;

        Start(ServerConfig config) {
            this.config = config;
            this.thread = new Thread(() -> {
                try {
                    node.complete(BrokerNode.start(config));
                } catch (IOException | RuntimeException e) {
                    node.completeExceptionally(e);
                }
            });
            thread.start();
        }

        /** The reason why it did not start. */
        String refusal() throws InterruptedException {
            try {
                node.get(60, TimeUnit.SECONDS);
                throw new AssertionError("broker " + config.brokerId() + " started");
            } catch (ExecutionException e) {
                return Optional.ofNullable(e.getCause()).orElse(e).toString();
            } catch (TimeoutException e) {
                throw new AssertionError("broker " + config.brokerId() + " waits", e);
            }
        }

        /** Whether it started; false when it refused to. */
        boolean isStarted() {
            return node.handle((started, refusal) -> refusal == null)
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
        }

        /** Whether it has started or refused to. One whose founders never meet waits for ever: false after a while. */
        boolean awaitDecision() {
            return node.handle((started, refusal) -> true)
                    .completeOnTimeout(false, 3, TimeUnit.SECONDS)
                    .join();
        }

        boolean serves() {
            return node.isDone() && !node.isCompletedExceptionally();
        }

        BrokerNode node() {
            return node.join();
        }

        void stop() throws InterruptedException {
            thread.interrupt();
            thread.join();
            if (serves()) {
                node().close();
            }
            starts.remove(this);
        }

        /** Waits until it has started; fails with its words if it refuses to. */
        void awaitStart() {
            assertThat(node).succeedsWithin(60, TimeUnit.SECONDS);
        }

        /** The Raft group that has acknowledged a change; empty when none has. */
        Optional<String> acknowledge(String pool) {
            ManagedChannel api = channel();
            try {
                PoolServiceGrpc.newBlockingStub(api)
                        .withDeadlineAfter(3, TimeUnit.SECONDS)
                        .createPool(CreatePoolRequest.newBuilder()
                                // A name of its own: an attempt that timed out may have created its pool.
                                .setPoolId(pool + "-" + UUID.randomUUID())
                                .build());
                return Optional.of(status(api).getGroup());
            } catch (StatusRuntimeException e) {
                return Optional.empty();
            } finally {
                api.shutdownNow();
            }
        }

        /** How this broker shows another one. */
        Optional<BrokerStatus> shown(String other) {
            ManagedChannel api = channel();
            try {
                return ClusterServiceGrpc.newBlockingStub(api)
                        .withDeadlineAfter(5, TimeUnit.SECONDS)
                        .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
                        .getBrokersList()
                        .stream()
                        .filter(broker -> broker.getBroker().equals(other))
                        .findFirst();
            } finally {
                api.shutdownNow();
            }
        }

        String group() {
            return status().getGroup();
        }

        /** Makes calls of its API. */
        <T> T call(Function<Channel, T> calls) {
            ManagedChannel api = channel();
            try {
                return calls.apply(api);
            } finally {
                api.shutdownNow();
            }
        }

        /** How it shows itself. */
        BrokerStatus status() {
            return call(api -> status(api));
        }

        String id() {
            return config.brokerId();
        }

        private static BrokerStatus status(Channel api) {
            return ClusterServiceGrpc.newBlockingStub(api)
                    .withDeadlineAfter(5, TimeUnit.SECONDS)
                    .getBrokerStatus(GetBrokerStatusRequest.getDefaultInstance())
                    .getStatus();
        }

        private ManagedChannel channel() {
            return Grpc.newChannelBuilder(config.api().listen().toString(), InsecureChannelCredentials.create())
                    .build();
        }
    }

    FoundedSite(Path folder) {
        this(folder, Optional.empty());
    }

    private FoundedSite(Path folder, Optional<ServerConfig.Election> election) {
        this.folder = folder;
        this.election = election;
    }

    /** A site whose primary stays the same on a busy machine, too. */
    static FoundedSite withLongTimeouts(Path folder) {
        return new FoundedSite(
                folder, Optional.of(new ServerConfig.Election(Duration.ofSeconds(2), Duration.ofSeconds(4))));
    }

    /** Brokers that start from now on have this power driver. */
    FoundedSite with(DriverSettings driver) {
        drivers.add(driver);
        return this;
    }

    /** Where a broker is, wherever others look for it. */
    PeerBroker at(String id) throws IOException {
        if (!ports.containsKey(id)) {
            ports.put(id, LoneBroker.freePorts());
        }
        return LoneBroker.peer(id, ports.get(id));
    }

    /** From now on a broker has the addresses of another one. */
    void moveTo(String id, String other) {
        ports.put(id, Objects.requireNonNull(ports.get(other)));
    }

    /** Others call a broker at this peer address, where something else passes the calls on. Before it starts. */
    void putBehind(String id, Address relay) throws IOException {
        PeerBroker own = at(id);
        listening.put(id, own);
        ports.put(id, List.of(own.api().port(), own.raft().port(), relay.port()));
    }

    /** Founds a site, and returns its brokers in the order of the ids. */
    List<Start> found(String... ids) throws IOException {
        List<Start> founders = new ArrayList<>();
        for (String id : ids) {
            founders.add(start(id, all(ids), true));
        }
        founders.forEach(Start::awaitStart);
        return founders;
    }

    List<PeerBroker> all(String... ids) throws IOException {
        List<PeerBroker> peers = new ArrayList<>();
        for (String id : ids) {
            peers.add(at(id));
        }
        return peers;
    }

    /** Starts a broker with what its administrator has written. */
    Start start(String id, List<PeerBroker> peers, boolean isFirst) throws IOException {
        return start(id, peers, isFirst, id);
    }

    /** Starts a broker that is to join the site of another one, with whatever is on its disk. */
    Start join(String id, String other) throws IOException {
        Address peer = at(other).peer();
        // Brokers are expected to serve each other two ports above their API.
        Address join = new Address(peer.host(), peer.port() - 2);
        return start(id, all(id), Optional.of(join), false, id);
    }

    /** The same with the disk of this name. */
    Start start(String id, List<PeerBroker> peers, boolean isFirst, String disk) throws IOException {
        return start(id, peers, Optional.empty(), isFirst, disk);
    }

    private Start start(String id, List<PeerBroker> peers, Optional<Address> join, boolean isFirst, String disk)
            throws IOException {
        PeerBroker self = at(id);
        ServerConfig base = LoneBroker.config(folder, LoneBroker.freePorts(), isFirst);
        Start start = new Start(new ServerConfig(
                base.siteId(),
                id,
                new ServerConfig.Storage(
                        folder.resolve(disk), isFirst, base.storage().minimumFreeBytes()),
                new ServerConfig.Api(
                        self.api(), self.api(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                base.security(),
                new ServerConfig.Group(peers, Optional.ofNullable(listening.get(id)), join, Optional.empty()),
                election.orElse(base.election()),
                base.snapshots(),
                base.limits(),
                base.pingInterval(),
                Optional.empty(),
                base.notifications(),
                List.copyOf(drivers),
                base.logLevel()));
        starts.add(start);
        return start;
    }

    @Override
    public void close() {
        try {
            for (Start start : List.copyOf(starts)) {
                start.stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before all brokers had ended", e);
        }
    }
}
