package io.usher.core.model.pool;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.host.CounterReading;
import java.util.List;

/**
 * A custom counter that the resource-based method includes.
 *
 * @param name as agents report it, 1 to 63 characters of a-z, 0-9, and inside also '-' and '.'
 * @param weight relative to the other counters, 1 to 1000; 100 by default
 */
public record CustomCounter(String name, int weight) {

    /** Maximum number of custom counters that a pool adds up. */
    public static final int MAX_COUNTERS = CounterReading.MAX_READINGS;

    public CustomCounter {
        Identifier.require("name of a counter", name);
        CounterWeights.require("weight of " + name, weight);
    }

    /** Throws {@link IllegalArgumentException} unless there are at most that many names, sorted, each once. */
    public static void requireSorted(List<String> names, int max) {
        Range.require("number of custom counters", names.size(), 0, max);
        for (int i = 1; i < names.size(); i++) {
            if (names.get(i - 1).compareTo(names.get(i)) >= 0) {
                throw new IllegalArgumentException("custom counters must be sorted by name, each once, found "
                        + names.get(i) + " after " + names.get(i - 1));
            }
        }
    }
}
