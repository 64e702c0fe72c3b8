package io.usher.core.model.pool;

import java.util.List;

/**
 * The ratios that the resource-based method adds up. At least one of sessions, memory and CPU is on.
 *
 * @param sessions seats taken divided by the seats of the host
 * @param memory bytes used divided by bytes present
 * @param cpu share of processor time used
 * @param weights of these three; a weight has no effect where its ratio is off
 * @param custom custom counters, sorted by name, at most {@link CustomCounter#MAX_COUNTERS}
 */
public record Counters(
        boolean sessions, boolean memory, boolean cpu, CounterWeights weights, List<CustomCounter> custom) {

    /** Sessions, memory and CPU, the default. */
    public static final Counters ALL = new Counters(true, true, true, CounterWeights.EQUAL);

    public Counters {
        custom = List.copyOf(custom);
        CustomCounter.requireSorted(custom.stream().map(CustomCounter::name).toList(), CustomCounter.MAX_COUNTERS);
        if (!sessions && !memory && !cpu) {
            throw new IllegalArgumentException("at least one of sessions, memory and CPU must be on, found none");
        }
    }

    /** Without custom counters. */
    public Counters(boolean sessions, boolean memory, boolean cpu, CounterWeights weights) {
        this(sessions, memory, cpu, weights, List.of());
    }
}
