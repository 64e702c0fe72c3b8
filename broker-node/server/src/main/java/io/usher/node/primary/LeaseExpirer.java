package io.usher.node.primary;

import io.usher.core.command.Answer.LeasesExpired;
import io.usher.core.command.Command;
import io.usher.core.command.ExpireLeases;
import io.usher.core.model.LogTime;
import io.usher.core.state.BrokerView;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Committed;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Proposes to end pending sessions whose lease has expired according to the state, and to log off disconnected sessions
 * that have stayed for long enough. Time passes only in the log: without a command, nothing would ever expire. A
 * superfluous proposal is harmless.
 *
 * <p>A lease that ran out while no broker led proves little: hosts admitted users meanwhile and had no broker to report
 * to. So nothing is proposed before this broker has been reachable for the host timeout, counted from the start of the
 * term and again after every suspension; nor before each host that was up then has returned and reported, or is lost.
 * Thread-safe.
 */
final class LeaseExpirer extends PeriodicDuty {

    /** Sessions ended or logged off by one command; the rest follows at once. */
    static final int MAX_AT_ONCE = 1_000;

    /** Hosts that stay away for longer must not block the seats of all others. */
    static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private final NanoClock clock;
    private final BooleanSupplier awaitsHosts;
    private final ListeningTime listening;
    private volatile long awaited;

    /**
     * Begins a term. Call {@link #tick} from now on, several times in {@link ListeningTime#STANDSTILL}.
     *
     * @param awaitsHosts whether there are hosts that may be alive and were not heard yet
     */
    LeaseExpirer(PrimaryTerm term, ReplicatedBroker broker, NanoClock clock, BooleanSupplier awaitsHosts) {
        super(term, broker);
        this.clock = clock;
        this.awaitsHosts = awaitsHosts;
        this.listening = new ListeningTime(clock);
        this.awaited = clock.nanoTime();
    }

    @Override
    void tick() {
        listening.tick();
        if (awaitsHosts.getAsBoolean()) {
            awaited = clock.nanoTime();
        }
        super.tick();
    }

    @Override
    Supplier<List<Command>> look(BrokerView view, LogTime now) {
        boolean isDue = hasHeardHosts(view.siteSettings().lostAfter())
                && view.nextDeadline()
                        .filter(deadline -> !deadline.isAfter(now))
                        .isPresent();
        return () -> isDue ? List.of(new ExpireLeases(MAX_AT_ONCE)) : List.of();
    }

    @Override
    boolean answered(Command command, Committed committed) {
        return committed.reply() instanceof LeasesExpired expired
                && Math.max(expired.sessions(), expired.loggedOff()) == MAX_AT_ONCE;
    }

    /** Half of the time is for the reports of the last host that came back. */
    private boolean hasHeardHosts(Duration grace) {
        Duration listened = listening.time();
        boolean haveAllReported = Duration.ofNanos(clock.nanoTime() - awaited).compareTo(grace.dividedBy(2)) >= 0;
        return listened.compareTo(grace) >= 0 && (haveAllReported || listened.compareTo(LONGEST_WAIT) >= 0);
    }
}
