package io.usher.node.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A monotonic clock in nanoseconds that keeps running while the machine is suspended: {@link System#nanoTime} does not.
 * The kernel is asked only when the wall clock has moved differently from the monotonic one, as after a suspension or a
 * change of the wall clock: a broker reads the time for every entry, and reading the boot time costs too much for that.
 * Thread-safe.
 */
public final class SuspensionClock implements LongSupplier {

    /** A shorter suspension is noticed together with the next one. */
    private static final long NOTICEABLE_NANOS = Duration.ofSeconds(1).toNanos();

    /** If two readings are further apart than this, the time between them is unknown. */
    private static final long MAX_GAP_NANOS = Duration.ofMillis(20).toNanos();

    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(SuspensionClock.class);

    private final InstantSource wall;
    private final LongSupplier awake;
    private final BootClock boot;
    private final long bootAhead;
    private long wallAhead;
    private long asleep;

    /** @param awake a monotonic clock in nanoseconds that may stand still while the machine is suspended */
    SuspensionClock(InstantSource wall, LongSupplier awake, BootClock boot) {
        this.wall = wall;
        this.awake = awake;
        this.boot = boot;
        long now = awake.getAsLong();
        this.bootAhead = boot.sinceBoot().toNanos() - now;
        this.wallAhead = wallAhead(now);
    }

    /** The clock of this machine. Where the kernel does not tell how long it slept, time asleep is missing. */
    public static LongSupplier ofThisMachine() {
        try {
            return new SuspensionClock(InstantSource.system(), System::nanoTime, new KernelBootClock());
        } catch (IOException e) {
            LOG.warn("log time will stand still while this machine is suspended: {}", e.toString());
            return System::nanoTime;
        }
    }

    @Override
    public synchronized long getAsLong() {
        long now = awake.getAsLong();
        long ahead = wallAhead(now);
        if (Math.abs(ahead - wallAhead) > NOTICEABLE_NANOS) {
            try {
                readBootTime(now, ahead);
            } catch (UncheckedIOException e) {
                // Happens when too many files are open. The next reading tries again; a broker must not end for that.
                LOG.debug("cannot read the boot time; the next reading tries again", e);
            }
        }
        return now + asleep;
    }

    private void readBootTime(long now, long ahead) {
        long sinceBoot = boot.sinceBoot().toNanos();
        if (awake.getAsLong() - now <= MAX_GAP_NANOS) {
            wallAhead = ahead;
            // The boot time has coarse steps, and this clock never goes back.
            asleep = Math.max(asleep, sinceBoot - now - bootAhead);
        }
    }

    private long wallAhead(long now) {
        return wall.millis() * NANOS_PER_MILLI - now;
    }
}
