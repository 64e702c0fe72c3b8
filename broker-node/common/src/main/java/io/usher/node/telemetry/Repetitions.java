package io.usher.node.telemetry;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Limits how often the same line is logged, with a token bucket for each of the latest lines. Thread-safe. */
final class Repetitions {

    static final int BURST = 10;
    static final Duration INTERVAL = Duration.ofMinutes(10);

    private static final int MAX_LINES = 512;
    private static final int MAX_KEY_LENGTH = 1_000;

    private final LongSupplier nanoTime;

    private final Map<String, Bucket> buckets = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(MAX_LINES)
            .<String, Bucket>build()
            .asMap();

    /** @param fullAt when the bucket has all its tokens again */
    private record Bucket(long fullAt, long leftOut) {}

    Repetitions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns how many such lines were left out since the last one; empty when this one is to be left out, too. */
    synchronized OptionalLong admit(String line) {
        String key = line.substring(0, Math.min(line.length(), MAX_KEY_LENGTH));
        long now = nanoTime.getAsLong();
        Bucket bucket = buckets.getOrDefault(key, new Bucket(now, 0));
        long untilFull = Math.max(0, bucket.fullAt() - now);
        if (untilFull > (BURST - 1) * INTERVAL.toNanos()) {
            buckets.put(key, new Bucket(bucket.fullAt(), bucket.leftOut() + 1));
            return OptionalLong.empty();
        }
        buckets.put(key, new Bucket(now + untilFull + INTERVAL.toNanos(), 0));
        return OptionalLong.of(bucket.leftOut());
    }
}
