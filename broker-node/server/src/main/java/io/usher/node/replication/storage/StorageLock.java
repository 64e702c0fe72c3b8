package io.usher.node.replication.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reserves a storage directory for one process until it is closed, or the process ends. */
final class StorageLock implements AutoCloseable {

    static final String FILE = "lock";

    private final FileLock lock;

    private StorageLock(FileLock lock) {
        this.lock = lock;
    }

    /**
     * Locks an existing directory.
     *
     * @throws StorageRefusedException when another process holds the lock
     */
    static StorageLock take(Path root) throws IOException {
        FileChannel channel = FileChannel.open(root.resolve(FILE), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return new StorageLock(lock);
            }
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw inUse(root, e);
        }
        channel.close();
        throw inUse(root, new IOException("locked by another process"));
    }

    private static StorageRefusedException inUse(Path root, Exception cause) {
        return new StorageRefusedException(
                "storage directory " + root + " is in use by another broker process; stop it first", cause);
    }

    @Override
    public void close() throws IOException {
        // Closing the channel releases the lock too.
        lock.acquiredBy().close();
    }
}
