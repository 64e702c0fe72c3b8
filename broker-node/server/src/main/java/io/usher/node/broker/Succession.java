package io.usher.node.broker;

import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.PeerProbes;
import io.usher.node.primary.PreferredLead;
import io.usher.node.primary.Reachability;
import io.usher.node.primary.ReachableLead;
import io.usher.node.primary.SlowPrimary;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.raft.Replication;
import io.usher.node.replication.storage.DiskState;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of this broker in planned changes of the primary: when it may take over, and when it hands over. */
final class Succession {
    /** A broker that needs longer for a read would stall the site as its primary. */
    private static final Duration READ_TIMEOUT = Duration.ofMillis(800);

    private static final long HAND_OVER_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    private final Replication replication;
    private final PeerProbes probes;
    private final Reachability reachability;
    private final PreferredLead preferred;
    private volatile boolean isStopping;

    Succession(Replication replication, PeerChannels channels) {
        this.replication = replication;
        this.probes = new PeerProbes(replication.control(), replication.group(), channels, this::isReady);
        this.reachability = new Reachability(replication.control(), probes);
        this.preferred =
                new PreferredLead(replication, replication.control(), reachability, probes::isReady, System::nanoTime);
    }

    PeerProbes probes() {
        return probes;
    }

    void begin(BrokerThreads threads) {
        threads.repeat(ReachableLead.TICK, new ReachableLead(replication, replication.control(), reachability)::tick);
        threads.repeat(BackgroundTasks.LEAD_TICK, preferred::tick);
        SlowPrimary slow = new SlowPrimary(
                replication,
                replication.control(),
                reachability,
                probes::isReady,
                () -> replication.disk() == DiskState.SLOW);
        threads.repeat(SlowPrimary.TICK, slow::tick);
    }

    private CompletionStage<Boolean> isReady() {
        return replication
                .read(Freshness.LINEARIZABLE, Deadline.after(READ_TIMEOUT), view -> true)
                .handle((found, failure) -> failure == null && !isStopping && replication.disk() == DiskState.FAST);
    }

    /** Hands over the leadership if this broker has it, and declines it from now on. Blocks for a limited time. */
    void resign() {
        isStopping = true;
        boolean wasLeading = replication.leading();
        try {
            preferred.resign().toCompletableFuture().get(HAND_OVER_SECONDS, TimeUnit.SECONDS);
            if (wasLeading && !replication.leading()) {
                // Until the successor has committed its first entry, this broker may be the quickest to confirm it.
                isReady().toCompletableFuture().get();
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "stopping without a leadership transfer; the other brokers will elect a primary: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
