package io.usher.core.model.host;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.pool.CustomCounter;
import java.util.List;

/**
 * The value of an administrator's own counter on a host, such as licences in use or the depth of a queue.
 *
 * @param counter name of the counter, 1 to 63 characters of a-z, 0-9, and inside also '-' and '.'
 * @param permille share in use, 0 to 1000
 */
public record CounterReading(String counter, int permille) {

    /** Maximum number of custom counters that a host reports. */
    public static final int MAX_READINGS = 8;

    /** Everything in use; also assumed for a counter that a host does not report. */
    public static final int FULL = 1_000;

    public CounterReading {
        Identifier.require("name of a counter", counter);
        Range.require("counter " + counter + " in permille", permille, 0, FULL);
    }

    /** Throws {@link IllegalArgumentException} unless there are at most so many, sorted by name, each once. */
    static void requireSorted(List<CounterReading> readings) {
        CustomCounter.requireSorted(
                readings.stream().map(CounterReading::counter).toList(), MAX_READINGS);
    }
}
