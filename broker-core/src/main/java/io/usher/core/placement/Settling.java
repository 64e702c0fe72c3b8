package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.HostCounter;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.SettledLoad;
import io.usher.core.model.host.SettledLoad.CounterLoad;
import io.usher.core.model.pool.CustomCounter;
import java.util.List;
import java.util.OptionalLong;

/**
 * Estimates the load of a host when its new sessions have settled. The time until then is unknown, as is whether a
 * session needs more or less at first; so the fewer of its sessions have settled, the less a report counts. In a logon
 * storm seats are counted, each with the average cost of a session; afterwards reports count. Otherwise the host that
 * reported last would look busier or idler than its equals, and would get no users or all of them.
 */
public final class Settling {

    private static final long MILLISEATS = 1_000;
    private static final long ALL = 1_000;

    private Settling() {}

    /** One counter, in millionths, with the seats that the latest report does not cover. */
    static long soon(Candidate host, HostCounter counter) {
        Load load = host.host().status().load();
        long inFlight = shares(host, counter, host.inFlight() * MILLISEATS);
        // Logs of the first release have no reports of starting sessions, and replay with scores beyond one whole.
        return load.startingMilliseats().isEmpty()
                ? counter.measured(load) + inFlight
                : Math.min(settled(host, counter) + inFlight, ScoreTerms.ONE);
    }

    /** One counter, in millionths, as if every present and coming session of the host had the average cost. */
    static long expected(Candidate host, HostCounter counter) {
        return shares(host, counter, host.taken() * MILLISEATS);
    }

    /** Every counter, without the seats that the latest report does not cover. */
    public static SettledLoad of(Candidate host, List<CustomCounter> custom) {
        return new SettledLoad(
                covered(host),
                settled(host, HostCounter.CPU),
                settled(host, HostCounter.MEMORY),
                custom.stream()
                        .map(counter ->
                                new CounterLoad(counter.name(), settled(host, new HostCounter.Custom(counter.name()))))
                        .toList());
    }

    private static long settled(Candidate host, HostCounter counter) {
        HostStatus status = host.host().status();
        // Sessions that ended meanwhile may have been among those that were starting.
        long starting = Math.min(status.load().startingMilliseats().orElse(0), covered(host) * MILLISEATS);
        long shown = counter.measured(status.load()) + shares(host, counter, starting);
        OptionalLong before = status.settled().isEmpty()
                ? OptionalLong.empty()
                : counter.settled(status.settled().get());
        if (before.isEmpty()) {
            return Math.min(shown, ScoreTerms.ONE);
        }
        long more = (covered(host) - status.settled().get().sessions()) * MILLISEATS;
        long counted = Math.max(0, before.getAsLong() + shares(host, counter, more));
        long trust = covered(host) == 0 ? ALL : (covered(host) * MILLISEATS - starting) / covered(host);
        return Math.min(counted + (shown - counted) * trust / ALL, ScoreTerms.ONE);
    }

    /**
     * The cost of so many thousandths of a seat, in millionths of the host; an even share each where the cost of a
     * session is unknown, or the host does not report its capacity. Uses the average of the pool and not of the host's
     * own sessions: where seats are counted, a small difference between equals adds up.
     */
    private static long shares(Candidate host, HostCounter counter, long milliseats) {
        int cost = counter.cost(host.seatCost());
        long capacity = counter.capacity(host.host().status().load(), host.maxSessions());
        return cost == 0 || capacity == 0 ? milliseats * MILLISEATS / host.maxSessions() : milliseats * cost / capacity;
    }

    /** Sessions that the latest report covers. */
    private static int covered(Candidate host) {
        return host.taken() - host.inFlight();
    }
}
