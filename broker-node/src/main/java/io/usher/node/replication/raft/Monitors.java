package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.FaultHandler;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.Peer;
import io.usher.node.replication.Preference;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.ratisfixes.CommitWatch;
import io.usher.node.replication.ratisfixes.PeerConnections;
import io.usher.node.replication.storage.StorageDirectory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The monitors of a broker while its log is open: whether the site has a primary, whether the other brokers can be
 * reached, whether entries are committed, and whether the disk keeps up. Each monitor has its own timer and waits for
 * no other. Thread-safe.
 */
final class Monitors {

    private static final Duration READ_TIME = Duration.ofSeconds(1);

    private final RaftNode node;
    private final Parts parts;
    private final FastElection fastElection;
    private final DurableMarkUpdater durable;
    private final PeerConnections peerConnections;

    /**
     * The monitored parts, and their remedies.
     *
     * @param broker this one, which gives the order in which brokers should lead
     * @param remedy for a disk that hangs
     * @param faults ends the process
     */
    record Parts(
            ReplicationSettings settings,
            StorageDirectory storage,
            GroupView members,
            RatisConsensus consensus,
            ReplicatedBroker broker,
            DiskRemedy remedy,
            FaultHandler faults,
            ReplicationThreads threads) {}

    /**
     * @param terms asks another broker for its current term, beside Raft, and reports the answer to {@link #observe}
     */
    Monitors(RaftNode node, Parts parts, BiFunction<Peer, Deadline, CompletionStage<Long>> terms) {
        this.node = node;
        this.parts = parts;
        this.fastElection = new FastElection(
                parts.settings().group().self(),
                new RaftElectorate(
                        this::votersInOrder,
                        parts.consensus()::primary,
                        node.elections(),
                        parts.threads().votes()),
                parts.settings().election().least(),
                parts.threads()::soon,
                System::nanoTime);
        this.durable = new DurableMarkUpdater(node, parts.storage());
        this.peerConnections = new PeerConnections(parts.settings(), node, parts.consensus(), parts.members(), terms);
    }

    /** Starts the monitors, which run until the threads end. */
    void begin() {
        ReplicationThreads threads = parts.threads();
        threads.repeatSelfPaced(fastElection::tick);
        threads.repeat(new DiskWatch(node::logProgress, parts.remedy())::tick, DiskWatch.TICK);
        threads.repeatSelfPaced(new CommitWatch(node.commitLog())::tick);
        threads.repeat(watchdog()::tick, Watchdog.TICK);
        threads.repeat(durable::tick, DurableMarkUpdater.TICK);
        peerConnections.begin(threads);
    }

    private Watchdog watchdog() {
        return new Watchdog(
                node::hasClosedByItself,
                parts.storage()::freeBytes,
                parts.settings().storage().minimumFreeBytes(),
                parts.faults());
    }

    private List<BrokerId> votersInOrder() {
        return parts.broker()
                .read(
                        Freshness.STALE,
                        Deadline.after(READ_TIME),
                        view -> Preference.order(view, parts.members().now()))
                .thenApply(ReadResult::value)
                .toCompletableFuture()
                // A stale read completes on this thread.
                .getNow(List.of());
    }

    /** Records whether another broker answers. */
    <T> CompletionStage<T> observe(BrokerId other, CompletionStage<T> answer) {
        return peerConnections.observe(other, answer);
    }

    /** The process of another broker has certainly ended. */
    void processEnded(BrokerId broker) {
        fastElection.ended(broker);
    }

    /** Records how far the log is durable, before it closes. */
    void end() {
        durable.tick();
    }
}
