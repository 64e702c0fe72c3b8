package io.usher.core.decide.assignment;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the next user in the queue. The first in the queue of a pool gets its next free seat, except a user whom a
 * limit of this very pool excludes, or whom none of its free hosts can serve: they continue to wait without blocking
 * the others. A user whose own session has become available there does not block them either: that session has
 * precedence, and takes no free seat. A user to whom a host was dedicated meanwhile goes to that host, for which no
 * other user waits.
 */
public final class QueueOrder {

    private QueueOrder() {}

    /** Waiting users who can go to their own session or host in the pool instead, in order. */
    public static Stream<QueueEntry> returning(BrokerView view, PoolId pool, LogTime now) {
        return view.queueOf(pool).stream()
                .filter(entry -> ownSession(view, entry, now)
                        .map(session -> session.seat().pool().equals(pool) && isOpen(session, now))
                        .orElseGet(() -> isOwnHostFree(view, entry, pool) || hasFallback(view, entry, pool, now)));
    }

    /** Whether the waiting user can open the resource in a session of the pool instead of getting a new one. */
    private static boolean hasFallback(BrokerView view, QueueEntry entry, PoolId pool, LogTime now) {
        return new SingleSessionHosts(view, entry.user())
                .fallback(
                        entry.sessionRequest(), view.resource(entry.resource()).orElseThrow())
                .filter(session -> session.seat().pool().equals(pool) && isOpen(session, now))
                .isPresent();
    }

    private static boolean isOpen(Session session, LogTime now) {
        // A user with a valid ticket arrives first; one whose session is ending gets a seat afterwards.
        return !session.grant().isOut(now)
                && !session.isLoggingOff()
                // A host that has just returned admits no user before it has reported its sessions.
                && session.state() != SessionState.LOST;
    }

    /** Whether a host of the pool is dedicated to the waiting user, who would get it by a new request. */
    private static boolean isOwnHostFree(BrokerView view, QueueEntry entry, PoolId pool) {
        Resource resource = view.resource(entry.resource()).orElseThrow();
        List<Label> required = resource.settings().labels().requiredLabels();
        UsageLimits limits = new UsageLimits(view, entry.user(), resource);
        return binding(view, entry)
                .filter(binding -> binding.pool().equals(pool))
                .map(binding -> new DedicatedHostSearch(view, entry.sessionRequest()).search(binding, limits, required))
                .flatMap(PoolSearch::chosen)
                .isPresent();
    }

    /** The host that the user would get by a new request, or be refused for, whatever else is free. */
    private static Optional<HostBinding> binding(BrokerView view, QueueEntry entry) {
        boolean isLookedFor = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS);
        if (!isLookedFor || !view.bindings().isAnyPoolDedicated()) {
            return Optional.empty();
        }
        List<PoolId> pools =
                view.resource(entry.resource()).orElseThrow().settings().pools();
        DedicatedHostSearch own = new DedicatedHostSearch(view, entry.sessionRequest());
        return own.isNameMissing(pools) ? Optional.empty() : own.in(pools);
    }

    /** The first waiting user who could take a free seat of the pool; empty when none is free. */
    public static Optional<QueueEntry> next(BrokerView view, PoolId pool) {
        if (view.queueOf(pool).isEmpty() || view.ranking(pool).best(1).isEmpty()) {
            return Optional.empty();
        }
        return view.queueOf(pool).stream()
                .filter(entry -> !isKeptFrom(view, entry, pool) && isServed(view, entry, pool))
                // The existence of such a session does not depend on the time, only the choice among several does.
                .filter(entry -> ownSession(view, entry, view.now()).isEmpty()
                        && binding(view, entry).isEmpty())
                .findFirst();
    }

    /**
     * Whether a free seat of the pool is reserved for another user.
     *
     * @param asker the place of the user who asks; empty for one who does not wait
     */
    static boolean isAwaited(BrokerView view, PoolId pool, Optional<QueueEntry> asker) {
        return next(view, pool)
                .filter(first -> asker.isEmpty() || first.compareTo(asker.get()) < 0)
                .isPresent();
    }

    /** The session that the user would get by a new request. */
    private static Optional<Session> ownSession(BrokerView view, QueueEntry entry, LogTime now) {
        boolean isLookedFor = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS);
        // Most waiting users have no session: a long queue is searched often.
        if (!isLookedFor || view.sessionsOf(entry.user()).isEmpty()) {
            return Optional.empty();
        }
        return new ExistingSession(view, view.resource(entry.resource()).orElseThrow())
                .of(entry.user(), entry.sessionRequest().client(), now);
    }

    /** Whether a host that is available to the user carries the labels that the resource requires. */
    private static boolean isServed(BrokerView view, QueueEntry entry, PoolId pool) {
        List<Label> required = view.resource(entry.resource())
                .orElseThrow()
                .settings()
                .labels()
                .requiredLabels();
        return !new SingleSessionHosts(view, entry.user())
                .ranking(pool, required)
                .best(1)
                .isEmpty();
    }

    private static boolean isKeptFrom(BrokerView view, QueueEntry entry, PoolId pool) {
        Resource resource = view.resource(entry.resource()).orElseThrow();
        return new UsageLimits(view, entry.user(), resource)
                .in(pool)
                .filter(finding -> finding.policy().refuses())
                .isPresent();
    }
}
