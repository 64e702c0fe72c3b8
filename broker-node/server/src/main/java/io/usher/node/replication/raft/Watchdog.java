package io.usher.node.replication.raft;

import io.usher.node.replication.FaultHandler;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a broker that cannot continue. After most internal faults Ratis closes without a notification, and the process
 * would keep running uselessly. With a full disk the broker would lose its vote: Ratis replaces a file that it could
 * not write by an empty one. Counts ticks rather than time, so that a suspended process is not ended. For one thread.
 */
final class Watchdog {

    /** Interval of the checks. */
    static final Duration TICK = Duration.ofSeconds(1);

    /** When the other brokers report that this one has no vote, Ratis closes first and notifies afterwards. */
    static final int GRACE_TICKS = 5;

    /** A broker does not start with less than the minimum, and ends while small files can still be written. */
    static final int PART_OF_MINIMUM = 4;

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private final Closure closure;
    private final FreeSpace space;
    private final long minFreeBytes;
    private final FaultHandler faults;
    private int closedTicks;

    /** Checks whether Ratis has closed for an unknown reason. */
    interface Closure {
        boolean isUnexplained() throws IOException;
    }

    /** Reads the free space of the disk. */
    interface FreeSpace {
        long bytes() throws IOException;
    }

    /** @param minimumFreeBytes free space that the broker needs to start */
    Watchdog(Closure closure, FreeSpace space, long minimumFreeBytes, FaultHandler faults) {
        this.closure = closure;
        this.space = space;
        this.minFreeBytes = minimumFreeBytes / PART_OF_MINIMUM;
        this.faults = faults;
    }

    void tick() {
        try {
            checkClosure();
            checkSpace();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot check whether this broker can continue", e);
        }
    }

    private void checkSpace() throws IOException {
        long free = space.bytes();
        if (free < minFreeBytes) {
            faults.halt(
                    "the disk of the storage directory is almost full; free some space, then start again",
                    new IOException(free + " bytes are free, " + minFreeBytes + " are needed to continue"));
        }
    }

    private void checkClosure() throws IOException {
        closedTicks = closure.isUnexplained() ? closedTicks + 1 : 0;
        if (closedTicks == GRACE_TICKS) {
            faults.halt(
                    "the Raft server closed by itself; it logged the reason before",
                    new IllegalStateException("closed for " + closedTicks * TICK.toSeconds() + " s"));
        }
    }
}
