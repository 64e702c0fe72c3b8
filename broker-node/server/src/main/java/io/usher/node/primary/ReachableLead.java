package io.usher.node.primary;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.LeaderPreference;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership when the other brokers cannot reach the peer port of the primary. Raft has a port of its own
 * and notices nothing, while every call through a secondary fails. Thread-safe.
 */
public final class ReachableLead {

    public static final Duration TICK = Duration.ofSeconds(2);

    /** Checks in a row that must fail: a busy primary or a replaced connection fails one. */
    static final int FAILED_CHECKS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ReachableLead.class);

    private final ReplicatedBroker broker;
    private final GroupControl control;
    private final Reachability reachability;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final AtomicInteger failed = new AtomicInteger();

    public ReachableLead(ReplicatedBroker broker, GroupControl control, Reachability reachability) {
        this.broker = broker;
        this.control = control;
        this.reachability = reachability;
    }

    /** Checks once, unless the previous check is still running. Does nothing on a broker that does not lead. */
    public void tick() {
        if (!control.leading()) {
            failed.set(0);
        } else if (busy.compareAndSet(false, true)) {
            CompletionStage<BrokerId> self = CompletableFuture.completedFuture(control.self());
            self.thenCompose(reachability::isReachable).thenCompose(this::react).whenComplete((done, failure) -> {
                busy.set(false);
                if (failure != null) {
                    LOG.warn("leadership was not transferred to a reachable broker: {}", failure.getMessage());
                }
            });
        }
    }

    private CompletionStage<Void> react(boolean isReachable) {
        if (failed.updateAndGet(before -> isReachable ? 0 : before + 1) < FAILED_CHECKS) {
            return CompletableFuture.completedFuture(null);
        }
        failed.set(0);
        LOG.warn("the other brokers cannot reach the peer port of this primary, two above its API; check the firewall");
        return broker.read(
                        Freshness.STALE, Deadline.after(TICK), view -> LeaderPreference.order(view, control.members()))
                .thenCompose(voters -> reachability.first(voters.value().stream()
                        .filter(other -> !other.equals(control.self()) && reachability.isSteady(other))
                        .toList()))
                .thenCompose(successor ->
                        successor.map(this::handOver).orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private CompletionStage<Void> handOver(BrokerId successor) {
        LOG.warn("transferring leadership to broker={}, which the others reach", successor);
        return control.handOver(successor);
    }
}
