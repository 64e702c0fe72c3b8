package io.usher.node.primary;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.LeaderPreference;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers the leadership while the disk of this primary is slow, since every change waits for it. Thread-safe. */
public final class SlowPrimary {
    public static final Duration TICK = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(SlowPrimary.class);

    private final ReplicatedBroker broker;
    private final GroupControl control;
    private final Reachability reachability;
    private final Function<Peer, CompletionStage<Boolean>> isReady;
    private final BooleanSupplier isDiskSlow;
    private final AtomicBoolean busy = new AtomicBoolean();

    /**
     * Does nothing until it is ticked.
     *
     * @param isReady false for a broker whose own disk is slow, so that a site on shared storage keeps its primary
     */
    public SlowPrimary(
            ReplicatedBroker broker,
            GroupControl control,
            Reachability reachability,
            Function<Peer, CompletionStage<Boolean>> isReady,
            BooleanSupplier isDiskSlow) {
        this.broker = broker;
        this.control = control;
        this.reachability = reachability;
        this.isReady = isReady;
        this.isDiskSlow = isDiskSlow;
    }

    /** Checks once, unless the previous check is still running. */
    public void tick() {
        if (control.leading() && isDiskSlow.getAsBoolean() && busy.compareAndSet(false, true)) {
            broker.read(Freshness.STALE, Deadline.after(TICK), this::candidates)
                    .thenCompose(found -> reachability.first(found.value(), isReady))
                    .thenCompose(successor ->
                            successor.map(this::handOver).orElseGet(() -> CompletableFuture.completedFuture(null)))
                    .whenComplete((done, failure) -> {
                        busy.set(false);
                        if (failure != null) {
                            LOG.warn("leadership was not transferred from the slow disk: {}", failure.getMessage());
                        }
                    });
        }
    }

    private List<BrokerId> candidates(BrokerView view) {
        return LeaderPreference.order(view, control.members()).stream()
                .filter(other -> !other.equals(control.self())
                        && LeaderPreference.settings(view, other).mayLead())
                .filter(reachability::isSteady)
                .toList();
    }

    /** Writes nothing to the log first: that would wait for the disk. */
    private CompletionStage<Void> handOver(BrokerId successor) {
        LOG.warn("transferring leadership to broker={}, because the disk of this one is slow", successor);
        return control.handOver(successor);
    }
}
