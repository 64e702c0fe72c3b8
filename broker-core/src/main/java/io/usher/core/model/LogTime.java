package io.usher.core.model;

import java.time.Duration;

/**
 * The time of the log: stamped by the primary, equal on every broker, and moving backwards only when an administrator
 * sets it. Not to be compared with the clock of any machine.
 *
 * @param epochMillis milliseconds since 1970-01-01T00:00Z
 */
public record LogTime(long epochMillis) implements Comparable<LogTime> {

    /** The time before every command. */
    public static final LogTime ZERO = new LogTime(0);

    public LogTime {
        if (epochMillis < 0) {
            throw new IllegalArgumentException("log time must not be negative, found " + epochMillis);
        }
    }

    /**
     * A later time, limited to the last representable one: a wildly wrong clock must not stop the brokers. With a
     * negative duration an earlier time, limited to the first one.
     */
    public LogTime plus(Duration duration) {
        long millis = duration.toMillis();
        return new LogTime(millis > Long.MAX_VALUE - epochMillis ? Long.MAX_VALUE : Math.max(0, epochMillis + millis));
    }

    public boolean isAfter(LogTime other) {
        return epochMillis > other.epochMillis;
    }

    public LogTime max(LogTime other) {
        return isAfter(other) ? this : other;
    }

    @Override
    public int compareTo(LogTime other) {
        return Long.compare(epochMillis, other.epochMillis);
    }
}
