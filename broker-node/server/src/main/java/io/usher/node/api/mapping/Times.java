package io.usher.node.api.mapping;

import com.google.protobuf.Timestamp;
import io.usher.core.model.LogTime;
import java.time.Duration;

/** Maps times and durations. */
public final class Times {

    private static final long MAX_SECONDS = 315_576_000_000L;
    /** The end of the year 9999. */
    private static final long LAST_SECOND = 253_402_300_799L;

    private Times() {}

    public static Timestamp of(LogTime time) {
        return Timestamp.newBuilder()
                .setSeconds(Math.floorDiv(time.epochMillis(), 1000L))
                .setNanos((int) Math.floorMod(time.epochMillis(), 1000L) * 1_000_000)
                .build();
    }

    /** Reads a time; throws {@link IllegalArgumentException} for one before 1970 or after the year 9999. */
    public static LogTime time(Timestamp time) {
        long seconds = time.getSeconds();
        int nanos = time.getNanos();
        if (seconds < 0 || seconds > LAST_SECOND || nanos < 0 || nanos > 999_999_999) {
            throw new IllegalArgumentException("must be a time in seconds since 1970, up to the year 9999, found "
                    + seconds + " seconds and " + nanos + " nanoseconds");
        }
        return new LogTime(seconds * 1000L + nanos / 1_000_000);
    }

    public static com.google.protobuf.Duration of(Duration duration) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(duration.getSeconds())
                .setNanos(duration.getNano())
                .build();
    }

    /** Reads a duration; throws {@link IllegalArgumentException} for one outside the limits of protobuf. */
    public static Duration duration(com.google.protobuf.Duration duration) {
        long seconds = duration.getSeconds();
        int nanos = duration.getNanos();
        boolean signsDiffer = (seconds > 0 && nanos < 0) || (seconds < 0 && nanos > 0);
        boolean isOutside = seconds < -MAX_SECONDS || seconds > MAX_SECONDS || Math.abs((long) nanos) > 999_999_999L;
        if (isOutside || signsDiffer) {
            throw new IllegalArgumentException(
                    "must be a valid duration, found " + seconds + " seconds and " + nanos + " nanoseconds");
        }
        return Duration.ofSeconds(seconds, nanos);
    }
}
