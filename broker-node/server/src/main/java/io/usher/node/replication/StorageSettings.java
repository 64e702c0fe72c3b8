package io.usher.node.replication;

import java.nio.file.Path;

/**
 * Settings of the storage of log and snapshots.
 *
 * @param directory for this broker's replication alone; has no default, so that no durable data is ever written to a
 *     folder for temporary files
 * @param firstStart whether an empty directory may be filled. Says that this broker has never voted in its site: a
 *     broker that lost its directory must not come back under its old id, since it has forgotten its votes and
 *     acknowledgements
 * @param minimumFreeBytes free space below which the broker does not start, at least 16 MiB; at a quarter of that it
 *     ends
 */
public record StorageSettings(Path directory, boolean firstStart, long minimumFreeBytes) {

    public StorageSettings {
        Requirement.range("minimum free bytes", minimumFreeBytes, 16L << 20, 1L << 50);
    }
}
