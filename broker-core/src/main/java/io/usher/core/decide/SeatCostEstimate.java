package io.usher.core.decide;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostCounter;
import io.usher.core.model.host.Load;
import io.usher.core.model.pool.CustomCounter;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.model.pool.SeatCost.CounterCost;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Estimates the cost of a session in a pool: the additional load of its hosts over their load without sessions, divided
 * by the active sessions. Without active sessions, an even share of the whole pool is assumed: the capacity of all
 * hosts, divided by all seats. Saturated counters are ignored; where all are saturated, the estimate stays.
 */
final class SeatCostEstimate {

    /** Weight of the even share, in sessions, so that the first busy session does not count for all. */
    private static final long MILLISEATS_OF_GUESS = 4_000;
    /** The minimum cost is an even share divided by this: sessions that are idle now may not stay idle. */
    private static final long MIN_SHARE_DIVISOR = 10;
    /**
     * An estimate is replaced only if its relative error exceeds 1 divided by this, because that re-ranks all hosts.
     */
    private static final long TOLERANCE = 10;

    private static final long MILLISEATS = 1_000;

    /**
     * A host that reports.
     *
     * @param idle its load without sessions
     * @param milliseats at work; 0 when no session is, or the host never was without sessions
     */
    private record Witness(Load load, Load idle, long milliseats, int maxSessions) {

        long capacity(HostCounter counter) {
            return counter.capacity(load, maxSessions);
        }

        /** Use by sessions, in thousandths of a millionth of the counter's unit. */
        long used(HostCounter counter) {
            return Math.max(0, counter.measured(load) - counter.measured(idle)) * capacity(counter);
        }
    }

    private final List<Witness> witnesses;

    private SeatCostEstimate(List<Witness> witnesses) {
        this.witnesses = witnesses;
    }

    /** The new estimate, if it differs from the old one. */
    static Optional<SeatCost> renewed(BrokerView view, Pool pool) {
        List<Witness> witnesses = new ArrayList<>();
        view.hostsOf(pool.id()).forEach(host -> {
            if (host.status().load().startingMilliseats().isPresent()) {
                witnesses.add(witness(view, host));
            }
        });
        SeatCost known = pool.seatCost().orElse(SeatCost.UNKNOWN);
        SeatCost found = new SeatCostEstimate(witnesses)
                .cost(known, pool.settings().counters().custom());
        return isFarFrom(known, found) ? Optional.of(found) : Optional.empty();
    }

    private static Witness witness(BrokerView view, Host host) {
        Load load = host.status().load();
        SeatCount seats = view.seats(host.id());
        long atWork = (seats.taken() - seats.inFlight()) * MILLISEATS
                - load.startingMilliseats().orElse(0);
        int maxSessions = view.policyOf(host).maxSessions().value();
        return host.status()
                .idle()
                .map(idle -> new Witness(load, idle, Math.max(0, atWork), maxSessions))
                .orElseGet(() -> new Witness(load, load, 0, maxSessions));
    }

    private SeatCost cost(SeatCost known, List<CustomCounter> custom) {
        return new SeatCost(
                cost(known, HostCounter.CPU),
                cost(known, HostCounter.MEMORY),
                custom.stream()
                        .map(counter ->
                                new CounterCost(counter.name(), cost(known, new HostCounter.Custom(counter.name()))))
                        .toList());
    }

    private int cost(SeatCost known, HostCounter counter) {
        List<Witness> sized = witnesses.stream()
                .filter(witness -> witness.capacity(counter) > 0)
                .toList();
        List<Witness> busy =
                sized.stream().filter(witness -> witness.milliseats() > 0).toList();
        List<Witness> telling = busy.stream()
                .filter(witness -> counter.measured(witness.load()) < ScoreTerms.ONE)
                .toList();
        int before = counter.cost(known);
        if (sized.isEmpty() || (telling.isEmpty() && !busy.isEmpty() && before > 0)) {
            return before;
        }
        long even = sum(sized, witness -> witness.capacity(counter)) * MILLISEATS / sum(sized, Witness::maxSessions);
        long found = (MILLISEATS_OF_GUESS * even + sum(telling, witness -> witness.used(counter)))
                / (MILLISEATS_OF_GUESS + sum(telling, Witness::milliseats));
        return (int) Math.min(SeatCost.MAX, Math.max(1, Math.max(found, even / MIN_SHARE_DIVISOR)));
    }

    private static long sum(List<Witness> witnesses, ToLongFunction<Witness> part) {
        return witnesses.stream().mapToLong(part).sum();
    }

    private static boolean isFarFrom(SeatCost known, SeatCost found) {
        return isFarFrom(known.cpu(), found.cpu())
                || isFarFrom(known.memory(), found.memory())
                || found.custom().stream().anyMatch(cost -> isFarFrom(known.custom(cost.counter()), cost.cost()));
    }

    private static boolean isFarFrom(int known, int found) {
        return Math.abs((long) known - found) * TOLERANCE > known;
    }
}
