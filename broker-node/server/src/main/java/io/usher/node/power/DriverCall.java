package io.usher.node.power;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The subject and the deadline of a call to a driver.
 *
 * @param machine the driver's name for the machine
 * @param host id of the host that runs on it
 * @param deadlineNanos the {@link System#nanoTime} after which the call must have no effect
 */
public record DriverCall(String machine, String host, long deadlineNanos) {

    /** No option, no path, and nothing that a shell on the far side of ssh would expand. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]*");

    public DriverCall {
        for (String name : List.of(machine, host)) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("not a name that is safe to pass to a driver: " + name);
            }
        }
    }

    /** A call that has this much time from now on. */
    public static DriverCall within(Duration timeout, String machine, String host) {
        return new DriverCall(machine, host, System.nanoTime() + timeout.toNanos());
    }

    /** The time that is left, in whole milliseconds and never zero. */
    public Duration remaining() throws DriverException {
        long millis = Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
        if (millis <= 0) {
            throw DriverException.timedOut();
        }
        return Duration.ofMillis(millis);
    }
}
