package io.usher.node.replication.timeouts;

import com.google.common.collect.EvictingQueue;
import java.time.Duration;
import java.util.Queue;

/**
 * Tells whether this process lacks CPU, by how late a timer wakes it. That covers quotas, busy neighbors and
 * overcommitted hypervisors alike. Not thread-safe.
 */
final class CpuShortage {

    private static final int SAMPLES = 16;

    /** A thread that has slept gets a processor within a few milliseconds, even on a busy machine. */
    private static final Duration LATE = Duration.ofMillis(30);

    /** More than a garbage collection or a paused machine can cause. */
    private static final int LATE_SAMPLES = 5;

    private final Queue<Duration> delays = EvictingQueue.create(SAMPLES);

    void wokeLate(Duration delay) {
        delays.add(delay);
    }

    boolean isPresent() {
        return delays.stream().filter(delay -> delay.compareTo(LATE) >= 0).count() >= LATE_SAMPLES;
    }
}
