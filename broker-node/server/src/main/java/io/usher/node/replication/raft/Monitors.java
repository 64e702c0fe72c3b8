package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.FaultHandler;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LeaderPreference;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.client.LinearizableReads;
import io.usher.node.replication.divergence.DivergenceCheck;
import io.usher.node.replication.divergence.FirstComparison;
import io.usher.node.replication.ratisfixes.CommitWatch;
import io.usher.node.replication.ratisfixes.VariableTimeouts;
import io.usher.node.replication.storage.DiskState;
import io.usher.node.replication.storage.StorageDirectory;
import io.usher.node.replication.timeouts.ElectionTimeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitors of a broker while its log is open: whether the site has a primary, whether the other brokers can be
 * reached, whether entries are committed, whether the disk keeps up, and whether the state is that of the others. Each
 * monitor has its own timer and waits for no other. Thread-safe.
 */
final class Monitors {

    private static final Duration READ_TIME = Duration.ofSeconds(1);
    private static final Duration PROMOTION_TICK = Duration.ofSeconds(1);

    private static final Duration COMPARISON_TICK = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(Monitors.class);

    private final RaftNode node;
    private final Parts parts;
    private final ElectionTimeouts timeouts;
    private final FastElection fastElection;
    private final DurableMarkUpdater durable;
    private final PeerConnections peerConnections;
    private final DivergenceCheck divergence;
    private final DiskWatch disk;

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
            DiskStallHandler remedy,
            FaultHandler faults,
            Digests digests,
            PeerLink link,
            ReplicationThreads threads) {}

    /**
     * @param terms asks another broker for its current term, beside Raft, and reports the answer to {@link #observe}
     */
    Monitors(RaftNode node, Parts parts, BiFunction<Peer, Deadline, CompletionStage<Long>> terms) {
        this.node = node;
        this.parts = parts;
        this.timeouts = new ElectionTimeouts(parts.settings().election(), System::nanoTime);
        this.fastElection = new FastElection(
                parts.settings().group().self(),
                new RaftElectorate(
                        this::votersInOrder,
                        parts.consensus()::primary,
                        node.elections(),
                        parts.threads().votes()),
                timeouts::min,
                parts.threads()::soon,
                System::nanoTime);
        this.disk = new DiskWatch(node::logProgress, parts.remedy());
        this.durable = new DurableMarkUpdater(node, parts.storage());
        this.peerConnections = new PeerConnections(parts.settings(), node, parts.consensus(), parts.members(), terms);
        DivergenceCheck.Group group = new DivergenceCheck.Group(
                parts.storage().group().toString(),
                parts.settings().group().self(),
                parts.members()::now,
                parts.consensus()::primary);
        this.divergence = new DivergenceCheck(group, parts.digests(), parts.link(), this::diverged, System::nanoTime);
    }

    /** Starts the monitors, which run until the threads end. */
    void begin() throws IOException {
        ReplicationThreads threads = parts.threads();
        RatisConsensus consensus = parts.consensus();
        VariableTimeouts.install(node.division(), timeouts);
        threads.repeatSelfPaced(
                () -> timeouts.tick(consensus.currentTerm(), consensus.primary().isPresent()));
        threads.repeatSelfPaced(fastElection::tick);
        threads.repeat(disk::tick, DiskWatch.TICK);
        threads.repeatSelfPaced(new CommitWatch(node.commitLog())::tick);
        threads.repeat(watchdog()::tick, Watchdog.TICK);
        threads.repeat(node::unblockPromotion, PROMOTION_TICK);
        threads.repeat(durable::tick, DurableMarkUpdater.TICK);
        threads.repeat(divergence::tick, DivergenceCheck.TICK);
        peerConnections.begin(threads);
    }

    /** Lets reads wait until the state has been compared with that of the other brokers. */
    void holdUntilCompared(LinearizableReads reads) {
        Executor nextTick = CompletableFuture.delayedExecutor(
                COMPARISON_TICK.toMillis(), TimeUnit.MILLISECONDS, parts.threads()::soon);
        FirstComparison first =
                new FirstComparison(parts.digests()::applied, divergence::compareNow, nextTick, System::nanoTime);
        reads.holdUntil(first::whenPassed);
    }

    private void diverged(String why) {
        try {
            parts.storage().markDiverged(why);
        } catch (IOException e) {
            LOG.error("cannot record that this broker must not start again", e);
        }
        parts.faults().diverged(why);
    }

    /** The problems that the monitors have found. */
    List<Condition> conditions() {
        return Stream.of(
                        divergence.warning().map(ConditionType.STATE_DIVERGED::of),
                        timeouts.warning().map(ConditionType.SLOW_ELECTIONS::of),
                        disk.state().condition())
                .flatMap(Optional::stream)
                .toList();
    }

    DiskState disk() {
        return disk.state();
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
                        view -> LeaderPreference.order(view, parts.members().now()))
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
