package io.usher.node.telemetry;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * The time series of one kind of work, one for each outcome. Labels are looked up when an outcome occurs for the first
 * time; from then on it costs one array access. Thread-safe.
 *
 * @param <O> outcomes
 * @param <S> a series, such as a counter with its labels
 */
public final class OutcomeSeries<O extends Enum<O>, S> {

    private final AtomicReferenceArray<S> found;
    private final Function<String, S> lookup;

    /**
     * None has occurred.
     *
     * @param outcomes the type of the outcomes
     * @param lookup finds the series by the value of the label; the same one each time
     */
    public OutcomeSeries(Class<O> outcomes, Function<String, S> lookup) {
        this.found = new AtomicReferenceArray<>(outcomes.getEnumConstants().length);
        this.lookup = lookup;
    }

    /** The series of an outcome. */
    @SuppressWarnings("EnumOrdinal") // Only within this object: nothing that is kept depends on the order.
    public S of(O outcome) {
        S known = found.get(outcome.ordinal());
        if (known != null) {
            return known;
        }
        S first = lookup.apply(outcome.name().toLowerCase(Locale.ROOT));
        found.set(outcome.ordinal(), first);
        return first;
    }
}
