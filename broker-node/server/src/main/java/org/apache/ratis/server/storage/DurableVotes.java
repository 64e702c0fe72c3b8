package org.apache.ratis.server.storage;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * Makes the term and the vote durable before Ratis acts on them. Ratis 3.3 renames their file without syncing the
 * directory, so a power cut can undo a vote: two primaries in one term, and acknowledged commands lost. Thread-safe.
 *
 * <p>Reproduced by {@code PowerCutTest}, which runs with {@code scripts/test --release}. Remove when Ratis syncs the
 * directory after it renames the metadata file.
 */
public final class DurableVotes extends RaftStorageMetadataFileImpl {
    private final CheckedRunnable<IOException> syncDirectory;
    private Optional<RaftStorageMetadata> durable = Optional.empty();

    private DurableVotes(File file, CheckedRunnable<IOException> syncDirectory) {
        super(file);
        this.syncDirectory = syncDirectory;
    }

    /** Replaces the metadata file of an initialized storage, before the server starts. Ratis has no API for that. */
    @SuppressWarnings("unchecked") // RatisVersion pins the type of the field.
    public static void install(RaftStorage storage, CheckedRunnable<IOException> syncDirectory) {
        File file = ((RaftStorageImpl) storage).getStorageDir().getMetaFile();
        var holder = (AtomicReference<RaftStorageMetadataFileImpl>) field(field(storage, "metaFile"), "ref");
        holder.set(new DurableVotes(file, syncDirectory));
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot make votes durable with this version of Ratis", e);
        }
    }

    @Override
    public synchronized void persist(RaftStorageMetadata metadata) throws IOException {
        super.persist(metadata);
        if (!durable.equals(Optional.of(metadata))) {
            syncDirectory.run();
            durable = Optional.of(metadata);
        }
    }
}
