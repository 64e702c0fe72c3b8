package io.usher.node.replication.raft;

import io.usher.node.replication.SnapshotSettings;
import java.util.function.DoubleSupplier;

/**
 * Decides when the next snapshot is due. All brokers of a site apply the same log at the same pace: with one fixed
 * interval all would write their snapshots at the same time, and no majority would be left that commits at full speed.
 * So each broker waits for a random share of the configured bounds, and never for longer than they allow. Thread-safe.
 *
 * <p>The cost of writing a snapshot grows with the state, and the cost of replaying the log with its length. So a large
 * site waits for as many bytes of log as its last snapshot has, and a small one for less, since a new broker would have
 * to replay far more than the state holds.
 */
final class SnapshotSchedule {

    /**
     * Share for the first snapshot after a start: different from the other brokers, and late enough to keep some log
     * behind it.
     */
    private static final double MIN_FIRST_SHARE = 0.5;

    /**
     * Small enough to drift away from the other brokers, large enough to take hardly more snapshots than configured.
     */
    private static final double MIN_SHARE = 0.9;

    /** Divisor of the configured bytes for an almost empty state: files and entries have a cost of their own. */
    private static final int MIN_SHARE_DIVISOR = 4;

    private final SnapshotSettings settings;
    private final DoubleSupplier chance;
    private volatile double share;
    private volatile long bytesBetween;

    /** @param chance gives random numbers from 0 to 1 */
    SnapshotSchedule(SnapshotSettings settings, DoubleSupplier chance) {
        this.settings = settings;
        this.chance = chance;
        this.share = atLeast(MIN_FIRST_SHARE);
        this.bytesBetween = bytesAfter(0);
    }

    /**
     * The state comes from a snapshot, perhaps one that another broker has taken just now: the next one must not share
     * its rhythm.
     *
     * @param size of the snapshot in bytes
     */
    void restored(long size) {
        bytesBetween = bytesAfter(size);
        share = atLeast(MIN_FIRST_SHARE);
    }

    /**
     * A snapshot was taken.
     *
     * @param size of the snapshot in bytes
     */
    void taken(long size) {
        bytesBetween = bytesAfter(size);
        share = atLeast(MIN_SHARE);
    }

    private long bytesAfter(long snapshot) {
        return Math.min(settings.bytes(), Math.max(settings.bytes() / MIN_SHARE_DIVISOR, snapshot));
    }

    private double atLeast(double min) {
        return min + (1 - min) * chance.getAsDouble();
    }

    /**
     * Whether the next snapshot is due.
     *
     * @param entries since the last one; without any there is nothing to write
     * @param bytes of these entries
     * @param nanos time since the last one
     */
    boolean isDue(long entries, long bytes, long nanos) {
        return entries > 0
                && (entries >= settings.entries() * share
                        || bytes >= bytesBetween * share
                        || nanos >= settings.age().toNanos() * share);
    }
}
