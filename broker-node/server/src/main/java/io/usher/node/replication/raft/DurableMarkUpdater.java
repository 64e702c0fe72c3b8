package io.usher.node.replication.raft;

import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records periodically how far the log of a running broker is on disk. Thread-safe. */
final class DurableMarkUpdater {

    /** Damage in entries younger than this, found at a start, is treated as the torn end of a crash. */
    static final Duration TICK = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(DurableMarkUpdater.class);

    private final RaftNode node;
    private final StorageDirectory storage;

    DurableMarkUpdater(RaftNode node, StorageDirectory storage) {
        this.node = node;
        this.storage = storage;
    }

    /** Called every few seconds, and once more when replication ends. */
    void tick() {
        try {
            storage.markDurable(node.durableIndex());
        } catch (IOException | RuntimeException e) {
            // Repeated every few seconds while the disk is full, so the message alone is logged.
            LOG.warn("cannot record how far the log is on disk: {}", e.toString());
        }
    }
}
