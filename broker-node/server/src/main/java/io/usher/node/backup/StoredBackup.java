package io.usher.node.backup;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A complete backup in a broker's directory.
 *
 * @param isExtra whether it was taken on request or after a change of keys, and not because of the time
 */
public record StoredBackup(Path file, Instant time, boolean isExtra, long bytes) {}
