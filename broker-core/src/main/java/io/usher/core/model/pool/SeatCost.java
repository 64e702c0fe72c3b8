package io.usher.core.model.pool;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.util.List;

/**
 * The average cost of a session on the hosts of a pool, for each counter.
 *
 * @param cpu processor time, in millionths of a processor, at most {@value #MAX}; 0 when unknown
 * @param memory in KiB, at most {@value #MAX}; 0 when unknown
 * @param custom of custom counters, sorted by name, at most {@link CustomCounter#MAX_COUNTERS}
 */
public record SeatCost(int cpu, int memory, List<CounterCost> custom) {

    /** The assumed cost for a custom counter without an estimate. */
    public static final int EVEN = 1_000;
    /** A thousand processors, or 1 TB: higher costs are cut to this. */
    public static final int MAX = 1_000_000_000;

    /** Before hosts have reported. */
    public static final SeatCost UNKNOWN = new SeatCost(0, 0, List.of());

    public SeatCost {
        custom = List.copyOf(custom);
        Range.require("cost in processor time", cpu, 0, MAX);
        Range.require("cost in memory", memory, 0, MAX);
        CustomCounter.requireSorted(custom.stream().map(CounterCost::counter).toList(), CustomCounter.MAX_COUNTERS);
    }

    /**
     * The cost of a session for a custom counter.
     *
     * @param cost in thousandths of an even share, which is the host's capacity divided by its seats; 1 to
     *     {@value SeatCost#MAX}
     */
    public record CounterCost(String counter, int cost) {

        public CounterCost {
            Identifier.require("name of a counter", counter);
            Range.require("cost in " + counter, cost, 1, MAX);
        }
    }

    /** The cost for a custom counter, {@link #EVEN} without an estimate. */
    public int custom(String counter) {
        for (CounterCost known : custom) {
            if (known.counter().equals(counter)) {
                return known.cost();
            }
        }
        return EVEN;
    }
}
