package io.usher.node.replication.raft;

import com.google.common.collect.EvictingQueue;
import io.usher.node.replication.storage.DiskState;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the disk is slow, or no longer accepts writes of the log. Ratis does not: heartbeats need no disk, so a
 * primary whose disk hangs continues to lead, and no entry is ever committed again. Counts ticks rather than time, so
 * that a suspended process does not blame its disk. Ticked by one thread.
 */
final class DiskWatch {

    /** Interval of the checks. */
    static final Duration TICK = Duration.ofMillis(100);

    /** A busy disk takes tens of milliseconds; after this time the disk is treated as hanging. */
    static final Duration HAND_OVER_AFTER = Duration.ofMillis(1_500);

    /** A primary that could not even transfer the leadership by then ends, so that the site elects another one. */
    static final Duration HALT_AFTER = Duration.ofSeconds(6);

    /**
     * After its last slow write, a disk counts as slow for so long, so that the leadership does not go back and forth.
     */
    static final Duration SLOW_FOR = Duration.ofMinutes(1);

    /** A single slow write may be a pause of the machine. */
    private static final int SLOW_WRITES = 3;

    private static final long SLOW_WRITE_TICKS = Duration.ofMillis(600).dividedBy(TICK);
    private static final long SLOW_WINDOW_TICKS = Duration.ofSeconds(30).dividedBy(TICK);
    private static final long SLOW_FOR_TICKS = SLOW_FOR.dividedBy(TICK);
    private static final long HAND_OVER_TICKS = HAND_OVER_AFTER.dividedBy(TICK);
    private static final long HALT_TICKS = HALT_AFTER.dividedBy(TICK);
    private static final long REPEAT_TICKS = TimeUnit.SECONDS.toMillis(1) / TICK.toMillis();

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    private final Progress progress;
    private final Remedy remedy;
    private long lastFlushed = -1;
    private long stalledTicks;
    private boolean isBlind;
    private long ticks;
    private long slowUntilTick;
    /** The ticks of the latest slow writes, the oldest first. */
    private final Queue<Long> slowWrites = EvictingQueue.create(SLOW_WRITES);

    private volatile DiskState state = DiskState.FAST;

    /**
     * The progress of the log.
     *
     * @param appended index of the last entry that waits for the disk or is on it
     * @param flushed index of the last entry that is on disk
     */
    record Reading(long appended, long flushed, boolean leading) {}

    /** Source of the readings. */
    interface Progress {
        Reading read() throws IOException;
    }

    /** The actions against a hanging disk. */
    interface Remedy {

        /** Whether another broker could take over. */
        boolean othersAreThere();

        /** Transfers the leadership to a broker that can take it. */
        void handOver();

        /** Ends the process. */
        void halt(String why);
    }

    DiskWatch(Progress progress, Remedy remedy) {
        this.progress = progress;
        this.remedy = remedy;
    }

    void tick() {
        try {
            look(progress.read());
            state = judge();
            isBlind = false;
        } catch (IOException | RuntimeException e) {
            // Happens for the rest of the broker's life when Ratis has closed the log of a removed broker.
            if (!isBlind) {
                LOG.warn("cannot read the progress of the log", e);
            }
            isBlind = true;
        }
    }

    DiskState state() {
        return state;
    }

    private DiskState judge() {
        ticks++;
        if (stalledTicks >= HAND_OVER_TICKS) {
            slowUntilTick = ticks + SLOW_FOR_TICKS;
            return DiskState.HANGING;
        }
        if (stalledTicks == SLOW_WRITE_TICKS) {
            slowWrites.add(ticks);
            if (slowWrites.size() == SLOW_WRITES && ticks - slowWrites.element() <= SLOW_WINDOW_TICKS) {
                slowUntilTick = ticks + SLOW_FOR_TICKS;
            }
        }
        return ticks < slowUntilTick ? DiskState.SLOW : DiskState.FAST;
    }

    private void look(Reading reading) {
        if (reading.appended() <= reading.flushed() || reading.flushed() != lastFlushed) {
            if (stalledTicks >= HAND_OVER_TICKS) {
                LOG.warn("the disk accepts writes of the log again, after {} ms", stalledTicks * TICK.toMillis());
            }
            stalledTicks = 0;
            lastFlushed = reading.flushed();
            return;
        }
        stalledTicks++;
        if (stalledTicks < HAND_OVER_TICKS || (stalledTicks - HAND_OVER_TICKS) % REPEAT_TICKS != 0) {
            return;
        }
        boolean othersAreThere = remedy.othersAreThere();
        LOG.error(
                "the disk has not written entry {} of the log for {} ms; {}",
                reading.flushed() + 1,
                stalledTicks * TICK.toMillis(),
                othersAreThere
                        ? "other brokers can take over"
                        : "no other broker can take over, so the site waits for this disk");
        if (reading.leading() && othersAreThere) {
            remedy(reading);
        }
    }

    private void remedy(Reading reading) {
        if (stalledTicks > HALT_TICKS) {
            remedy.halt("the disk has not written entry " + (reading.flushed() + 1) + " of the log for "
                    + stalledTicks * TICK.toMillis() + " ms, and this broker is still the primary; check the disk of"
                    + " the storage directory, then start the broker again");
        } else {
            remedy.handOver();
        }
    }
}
