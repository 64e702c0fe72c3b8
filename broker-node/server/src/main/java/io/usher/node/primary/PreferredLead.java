package io.usher.node.primary;

import io.usher.core.command.PromoteBroker;
import io.usher.core.command.Refusal;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.core.model.broker.Lead;
import io.usher.core.model.broker.LeadCause;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.LeaderPreference;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership to a preferred broker that has caught up, without failing any call: shortly after an
 * election if the other has a higher priority, and at any time when this broker must not lead. A preferred broker that
 * returns later does not take over, unless administrators configure a failback delay. Thread-safe.
 */
public final class PreferredLead {

    /** Limit after an election. A broker that has not caught up by then would interrupt a primary that works. */
    static final Duration AFTER_AN_ELECTION = Duration.ofSeconds(10);

    private static final Duration TIME = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(PreferredLead.class);

    private final ReplicatedBroker broker;
    private final GroupControl control;
    private final Reachability reachability;
    private final Function<Peer, CompletionStage<Boolean>> isReady;
    private final AtomicBoolean busy = new AtomicBoolean();
    /** Guarded by itself. */
    private final FailoverReadiness readiness;

    /** The broker that should lead, and why. */
    private record Successor(BrokerId id, LeadCause cause) {}

    /**
     * @param isReady whether another broker has applied its log; Raft only knows that it has stored it
     * @param nanoTime a monotonic clock, in nanoseconds
     */
    public PreferredLead(
            ReplicatedBroker broker,
            GroupControl control,
            Reachability reachability,
            Function<Peer, CompletionStage<Boolean>> isReady,
            LongSupplier nanoTime) {
        this.broker = broker;
        this.control = control;
        this.reachability = reachability;
        this.isReady = isReady;
        this.readiness = new FailoverReadiness(nanoTime::getAsLong);
    }

    /** Checks once, unless the previous check is still running. Does nothing on a broker that does not lead. */
    public void tick() {
        if (!control.leading()) {
            synchronized (readiness) {
                readiness.saw(Set.of());
            }
        } else if (busy.compareAndSet(false, true)) {
            look().whenComplete((done, failure) -> {
                busy.set(false);
                if (failure != null) {
                    LOG.info("leadership was not transferred to a preferred broker: {}", failure.getMessage());
                }
            });
        }
    }

    /** Transfers the leadership to the best broker that is ready, if the others have a majority without this one. */
    public CompletionStage<Void> resign() {
        List<Peer> voters = control.members().voters();
        if (!control.leading()
                || voters.stream().map(Peer::id).filter(reachability::isSteady).count() - 1 <= voters.size() / 2) {
            return CompletableFuture.completedFuture(null);
        }
        return broker.read(Freshness.STALE, Deadline.after(TIME), this::candidates)
                .thenCompose(found -> handOverToFirst(found.value().stream()
                        .map(other -> new Successor(other, LeadCause.PROMOTION))
                        .toList()));
    }

    private CompletionStage<Void> look() {
        return broker.read(Freshness.STALE, Deadline.after(TIME), view -> preferred(view, view.now()))
                .thenCompose(found -> handOverToFirst(found.value()));
    }

    /** A broker that the others cannot reach would have to give the lead back. */
    private CompletionStage<Void> handOverToFirst(List<Successor> successors) {
        return reachability
                .first(successors.stream().map(Successor::id).toList(), isReady)
                .thenCompose(reached -> successors.stream()
                        .filter(successor -> reached.equals(Optional.of(successor.id())))
                        .findFirst()
                        .map(this::handOver)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    /** The brokers that should lead instead, the best first; empty when this broker should go on. */
    private List<Successor> preferred(BrokerView view, LogTime now) {
        Optional<Lead> lead = view.broker(control.self()).flatMap(BrokerProfile::lead);
        if (lead.isEmpty()) {
            // The broker has not registered with the site yet.
            return List.of();
        }
        BrokerSettings own = LeaderPreference.settings(view, control.self());
        boolean isFresh = lead.get().leadCause() == LeadCause.ELECTION
                && !now.isAfter(lead.get().since().plus(AFTER_AN_ELECTION));
        List<BrokerId> able = candidates(view);
        synchronized (readiness) {
            readiness.saw(Set.copyOf(able));
            return able.stream()
                    .flatMap(other -> cause(other, LeaderPreference.settings(view, other), own, isFresh)
                            .map(cause -> new Successor(other, cause))
                            .stream())
                    .toList();
        }
    }

    private List<BrokerId> candidates(BrokerView view) {
        return LeaderPreference.order(view, control.members()).stream()
                .filter(other -> !other.equals(control.self()))
                .filter(other -> LeaderPreference.settings(view, other).mayLead())
                .filter(this::canTakeOver)
                .toList();
    }

    private Optional<LeadCause> cause(BrokerId id, BrokerSettings other, BrokerSettings own, boolean isFresh) {
        boolean isHigher = other.priority() > own.priority();
        if (!own.mayLead() || (isFresh && isHigher)) {
            return Optional.of(LeadCause.PRIORITY);
        }
        return other.failbackAfter()
                .filter(after -> isHigher && readiness.of(id).compareTo(after) >= 0)
                .map(after -> LeadCause.FAILBACK);
    }

    private boolean canTakeOver(BrokerId other) {
        try {
            control.checkHandOver(other);
            return true;
        } catch (GroupChangeException e) {
            LOG.debug("broker={} is preferred but cannot become the primary", other, e);
            return false;
        }
    }

    private CompletionStage<Void> handOver(Successor to) {
        LOG.info("transferring leadership to preferred broker={}, cause={}", to.id(), to.cause());
        PromoteBroker order = new PromoteBroker(to.id(), to.cause());
        return broker.submit(new Submission(order, Optional.empty(), Deadline.after(TIME)))
                .thenCompose(committed -> committed.reply() instanceof Refusal refusal
                        ? CompletableFuture.failedFuture(new GroupChangeException("the site refused: " + refusal))
                        : control.handOver(to.id()));
    }
}
