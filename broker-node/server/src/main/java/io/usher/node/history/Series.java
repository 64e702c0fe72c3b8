package io.usher.node.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** The peaks of each interval of the last day, in a ring of fixed size. Not thread-safe. */
public final class Series {

    public static final Duration RETENTION = Duration.ofDays(1);

    private static final int FIGURES = 4;

    private final Duration step;
    private final int length;
    private final int[] peaks;

    /** The latest interval, counted from 1970. */
    private long latest;

    Series(Duration step) {
        this.step = step;
        length = (int) (RETENTION.toSeconds() / step.toSeconds());
        peaks = new int[length * FIGURES];
        Arrays.fill(peaks, Sample.UNKNOWN);
    }

    public Duration step() {
        return step;
    }

    public void add(Instant time, Sample sample) {
        moveTo(time.getEpochSecond() / step.toSeconds());
        int[] figures = {sample.sessions(), sample.cpuPermille(), sample.memoryPermille(), sample.logonMillis()};
        int at = offset(latest);
        for (int i = 0; i < FIGURES; i++) {
            peaks[at + i] = Math.max(peaks[at + i], figures[i]);
        }
    }

    /** Clears what becomes too old, or what lies in the future after the clock was set back. */
    private void moveTo(long interval) {
        long count = Math.min(length, Math.abs(interval - latest));
        for (long i = 1; i <= count; i++) {
            int at = offset(Math.min(interval, latest) + i);
            Arrays.fill(peaks, at, at + FIGURES, Sample.UNKNOWN);
        }
        latest = interval;
    }

    /** Returns the peaks by the start of their interval. */
    public SortedMap<Instant, Sample> intervals() {
        SortedMap<Instant, Sample> intervals = new TreeMap<>();
        for (long interval = latest - length + 1; interval <= latest; interval++) {
            int at = offset(interval);
            if (peaks[at] != Sample.UNKNOWN) {
                intervals.put(
                        Instant.ofEpochSecond(interval * step.toSeconds()),
                        new Sample(peaks[at], peaks[at + 1], peaks[at + 2], peaks[at + 3]));
            }
        }
        return intervals;
    }

    /** Returns a copy whose step is this one's or a multiple of it. */
    Series copy(Duration newStep) {
        Series copy = new Series(newStep);
        intervals().forEach(copy::add);
        return copy;
    }

    private int offset(long interval) {
        return Math.floorMod(interval, length) * FIGURES;
    }
}
