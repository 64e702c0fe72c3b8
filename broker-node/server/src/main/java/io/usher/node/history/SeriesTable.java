package io.usher.node.history;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The series of all objects of a kind. The more objects there are, the longer their intervals. Thread-safe. */
public final class SeriesTable<K> {

    /** Of all series together; 8 MB. */
    private static final int MAX_INTERVALS = 500_000;

    /** Each divides the next. */
    private static final List<Duration> STEPS =
            List.of(Duration.ofMinutes(5), Duration.ofMinutes(15), Duration.ofHours(1), Duration.ofHours(4));

    private final Map<K, Series> series = new HashMap<>();

    /** Adds a sample of each object, and forgets those that have none. */
    public synchronized void add(Instant time, Map<K, Sample> samples) {
        series.keySet().retainAll(samples.keySet());
        Duration step = stepFor(samples.size());
        series.replaceAll((key, known) -> known.step().compareTo(step) < 0 ? known.copy(step) : known);
        samples.forEach((key, sample) ->
                series.computeIfAbsent(key, absent -> new Series(step)).add(time, sample));
    }

    /** Returns a copy; an empty series for an object that was not sampled yet. */
    public synchronized Series get(K key) {
        Series known = series.get(key);
        return known == null ? new Series(stepFor(series.size())) : known.copy(known.step());
    }

    private static Duration stepFor(int objects) {
        return STEPS.stream()
                .filter(step -> Series.RETENTION.dividedBy(step) * objects <= MAX_INTERVALS)
                .findFirst()
                .orElse(Series.RETENTION);
    }
}
