package io.usher.core.model.host;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.pool.CustomCounter;
import java.util.List;
import java.util.OptionalLong;

/**
 * The expected load of a host when its sessions have settled: higher than the measured one while some of them start. In
 * millionths of the host, at most one whole: a saturated counter does not show by how much it is exceeded.
 *
 * @param sessions included in it
 * @param cpu processor time
 * @param memory likewise
 * @param custom custom counters, sorted by name, at most {@link CustomCounter#MAX_COUNTERS}
 */
public record SettledLoad(int sessions, long cpu, long memory, List<CounterLoad> custom) {

    public SettledLoad {
        custom = List.copyOf(custom);
        requireLoad("processor time", cpu);
        requireLoad("memory", memory);
        CustomCounter.requireSorted(custom.stream().map(CounterLoad::counter).toList(), CustomCounter.MAX_COUNTERS);
    }

    /** The expected value of a custom counter. */
    public record CounterLoad(String counter, long load) {

        public CounterLoad {
            Identifier.require("name of a counter", counter);
            requireLoad(counter, load);
        }
    }

    private static void requireLoad(String what, long load) {
        Range.require(what + " in millionths", load, 0, ScoreTerms.ONE);
    }

    /** The expected value of that counter; empty for one that the pool did not use at that time. */
    public OptionalLong custom(String counter) {
        for (CounterLoad known : custom) {
            if (known.counter().equals(counter)) {
                return OptionalLong.of(known.load());
            }
        }
        return OptionalLong.empty();
    }
}
