package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.power.LoadCeiling;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Counters of a host as its agent measured them.
 *
 * @param cpuPermille share of processor time used, 0 to 1000
 * @param memoryUsedBytes memory not available to new processes, at most the total
 * @param memoryTotalBytes memory present; 0 when unknown
 * @param reported position up to which the counters show what happened; sessions confirmed by then are covered by it
 * @param custom custom counters, sorted by name, at most {@link CounterReading#MAX_READINGS}
 * @param startingMilliseats load that covered sessions will still add as they finish starting, in thousandths of a
 *     seat; at most {@value #MAX_STARTING_MILLISEATS}
 * @param processors how many are present, at most {@value #MAX_PROCESSORS}; 0 when unknown
 * @param draining whether the host itself asks for no new sessions
 * @param logins user sessions that systemd-logind knows, by SSH or at the screen as well as remote desktops
 * @param overloadedSince when it reached the {@link LoadCeiling}; tracked only in pools that scale
 */
public record Load(
        int cpuPermille,
        long memoryUsedBytes,
        long memoryTotalBytes,
        LogPosition reported,
        List<CounterReading> custom,
        @AddedLater(level = 2) OptionalInt startingMilliseats,
        @AddedLater(level = 2) int processors,
        @AddedLater(level = 4) boolean draining,
        @AddedLater(level = 5) int logins,
        @AddedLater(level = 5) Optional<LogTime> overloadedSince) {

    /** Maximum memory that a host may report: 1 PiB. */
    public static final long MAX_MEMORY_BYTES = 1L << 50;

    /** Upper bound: a million sessions that have just started. */
    public static final int MAX_STARTING_MILLISEATS = 1_000_000_000;

    /** Maximum processors that a host may report. */
    public static final int MAX_PROCESSORS = 65_536;

    // Less memory than this is a wrong report; the bound also keeps the scaled total above zero.
    private static final long MIN_MEMORY_BYTES = 1L << 20;

    /** Before the first report. */
    public static final Load NONE = new Load(0, 0, 0, LogPosition.NONE);

    public Load {
        custom = List.copyOf(custom);
        requireRanges(cpuPermille, memoryUsedBytes, memoryTotalBytes, custom);
        startingMilliseats.ifPresent(Load::requireStarting);
        requireProcessors(processors);
        requireLogins(logins);
    }

    /** Only CPU and memory. */
    public Load(int cpuPermille, long memoryUsedBytes, long memoryTotalBytes, LogPosition reported) {
        this(
                cpuPermille,
                memoryUsedBytes,
                memoryTotalBytes,
                reported,
                List.of(),
                OptionalInt.empty(),
                0,
                false,
                0,
                Optional.empty());
    }

    public Load withOverloadedSince(Optional<LogTime> since) {
        return with(logins, since);
    }

    /** The last report of a machine that has been switched off. */
    public Load switchedOff() {
        return with(0, Optional.empty());
    }

    private Load with(int newLogins, Optional<LogTime> newOverloadedSince) {
        return new Load(
                cpuPermille,
                memoryUsedBytes,
                memoryTotalBytes,
                reported,
                custom,
                startingMilliseats,
                processors,
                draining,
                newLogins,
                newOverloadedSince);
    }

    /** The value of a custom counter, {@link CounterReading#FULL} where the host does not report it. */
    public int custom(String counter) {
        for (CounterReading reading : custom) {
            if (reading.counter().equals(counter)) {
                return reading.permille();
            }
        }
        return CounterReading.FULL;
    }

    /** Memory used divided by memory present, in millionths; 0 when unknown. */
    public long memoryRatio() {
        if (memoryTotalBytes < MIN_MEMORY_BYTES) {
            return 0;
        }
        // In KiB, so that the product stays below 2^63 for up to 1 PiB.
        return (memoryUsedBytes >> 10) * 1_000_000 / (memoryTotalBytes >> 10);
    }

    /** Throws {@link IllegalArgumentException} when a counter is outside its range, or custom ones are not in order. */
    public static void requireRanges(
            int cpuPermille, long memoryUsedBytes, long memoryTotalBytes, List<CounterReading> custom) {
        CounterReading.requireSorted(custom);
        Range.require("CPU share in permille", cpuPermille, 0, 1000);
        Range.require("memory in bytes", memoryTotalBytes, 0, MAX_MEMORY_BYTES);
        Range.require("memory used in bytes", memoryUsedBytes, 0, memoryTotalBytes);
    }

    /** Throws {@link IllegalArgumentException} when the value is outside its range. */
    public static void requireStarting(int milliseats) {
        Range.require("thousandths of a seat", milliseats, 0, MAX_STARTING_MILLISEATS);
    }

    /** Throws {@link IllegalArgumentException} when the value is outside its range. */
    public static void requireProcessors(int processors) {
        Range.require("processors", processors, 0, MAX_PROCESSORS);
    }

    /** Throws {@link IllegalArgumentException} when the value is negative. */
    public static void requireLogins(int logins) {
        Range.require("logins", logins, 0, Integer.MAX_VALUE);
    }
}
