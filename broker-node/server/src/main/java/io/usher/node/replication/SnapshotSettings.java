package io.usher.node.replication;

import java.time.Duration;

/**
 * Upper bounds on the interval between snapshots. The first one reached triggers a snapshot, provided there is a new
 * entry.
 *
 * @param entries log entries since the last snapshot, 1 to 100 million
 * @param bytes bytes of log since the last snapshot, at least 1 MiB; as long as snapshots are smaller than that, it is
 *     their size that counts, and a quarter of this at least
 * @param age time since the last snapshot, 1 s to 7 days
 * @param retained snapshots kept, 2 to 100; the log is kept from the second newest on
 */
public record SnapshotSettings(long entries, long bytes, Duration age, int retained) {

    public SnapshotSettings {
        Requirement.range("entries between snapshots", entries, 1, 100_000_000);
        Requirement.range("bytes between snapshots", bytes, 1 << 20, 1L << 40);
        Requirement.range("age of a snapshot", age, Duration.ofSeconds(1), Duration.ofDays(7));
        Requirement.range("retained snapshots", retained, 2, 100);
    }
}
