package io.usher.node.primary;

import io.usher.core.command.AdmitNext;
import io.usher.core.command.Answer.QueueMoved;
import io.usher.core.command.Command;
import io.usher.core.command.ExpireQueue;
import io.usher.core.forecast.DueReturns;
import io.usher.core.model.LogTime;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Committed;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Admits waiting users when seats are free or their own session exists, and removes those whose wait has timed out. It
 * keeps no state: the order of the queue is in the replicated state, and the core decides again when the proposal is
 * applied. Until then no other user gets the seat, so a short delay is not unfair.
 *
 * <p>A user whose client is gone is not removed before this broker has been reachable for as long as clients need to
 * find another broker, from the beginning of the term on and again after every suspension. Thread-safe.
 */
final class QueueKeeper extends PeriodicDuty {

    /** For clients that lost their broker: they have to notice its end, and to renew their places twice. */
    static final Duration GRACE = Duration.ofSeconds(25);

    /** Proposals for one pool at a time; the rest is due at the next tick. */
    static final int MAX_AT_ONCE = 64;

    /** No waiting user can take the free seats: this does not change from one tick to the next. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final QueueMoved NOBODY = new QueueMoved(0);
    private static final int MAX_EXPIRED_AT_ONCE = 1_000;

    private final NanoClock clock;
    private final ListeningTime listening;
    /** Since when the queues of pools are not looked at. */
    private final Map<PoolId, Long> paused = new ConcurrentHashMap<>();

    /** Begins a term. Call {@link #tick} from now on, several times in {@link ListeningTime#STANDSTILL}. */
    QueueKeeper(PrimaryTerm term, ReplicatedBroker broker, NanoClock clock) {
        super(term, broker);
        this.clock = clock;
        this.listening = new ListeningTime(clock);
    }

    @Override
    void tick() {
        listening.tick();
        super.tick();
    }

    @Override
    Supplier<List<Command>> look(BrokerView view, LogTime now) {
        List<Command> due = new ArrayList<>();
        if (!view.queueEntries().isEmpty()) {
            boolean isOver =
                    view.nextQueueEnd().filter(end -> !end.isAfter(now)).isPresent();
            if (isOver && listening.time().compareTo(GRACE) >= 0) {
                due.add(new ExpireQueue(MAX_EXPIRED_AT_ONCE));
            }
            for (Pool pool : view.pools()) {
                due.addAll(Collections.nCopies(admissions(view, pool.id(), now), new AdmitNext(pool.id())));
            }
        }
        return () -> due;
    }

    /**
     * The number of users who have a seat, free or their own. One too many has no effect, and one too few is admitted
     * at the next tick.
     */
    private int admissions(BrokerView view, PoolId pool, LogTime now) {
        Long pausedSince = paused.get(pool);
        boolean isPaused = pausedSince != null && clock.nanoTime() - pausedSince < PAUSE.toNanos();
        if (view.queueOf(pool).isEmpty() || isPaused) {
            return 0;
        }
        int waiting = Math.min(MAX_AT_ONCE, view.queueOf(pool).size());
        int seats = DueReturns.count(view, pool, now, waiting);
        for (CandidateVerdict standing : view.ranking(pool).best(MAX_AT_ONCE)) {
            Host host = view.host(standing.host()).orElseThrow();
            seats += view.policyOf(host).maxSessions().value()
                    - view.seats(host.id()).taken();
        }
        return Math.min(waiting, seats);
    }

    @Override
    boolean answered(Command command, Committed committed) {
        if (command instanceof AdmitNext admit && committed.reply().equals(NOBODY)) {
            paused.put(admit.pool(), clock.nanoTime());
        }
        return false;
    }
}
