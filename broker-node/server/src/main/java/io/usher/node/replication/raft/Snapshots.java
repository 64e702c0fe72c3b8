package io.usher.node.replication.raft;

import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.codec.FormatException;
import io.usher.node.replication.storage.SnapshotFiles;
import io.usher.node.replication.storage.SnapshotFiles.SnapshotFile;
import io.usher.node.replication.storage.StorageRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots as Ratis sees them. Ratis learns of a snapshot only when it is durable, and may purge the log only up
 * to the one before it, so that a damaged snapshot causes no loss. Thread-safe.
 */
final class Snapshots implements StateMachineStorage {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final SiteId site;
    private volatile Optional<SnapshotFiles> files = Optional.empty();
    /**
     * Created once: Ratis asks for it with every request to a secondary, and reads the size of the file from the disk.
     */
    private volatile Optional<SnapshotInfo> published = Optional.empty();

    Snapshots(SiteId site) {
        this.site = site;
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        open(storage.getStorageDir().getStateMachineDir().toPath());
    }

    void open(Path directory) throws IOException {
        SnapshotFiles opened = new SnapshotFiles(directory, site);
        opened.deleteUnfinished();
        files = Optional.of(opened);
    }

    /**
     * Reads the newest undamaged snapshot and publishes it to Ratis; damaged ones are set aside.
     *
     * @return empty when there is none
     * @throws IOException when a snapshot cannot be read, or every one is damaged
     */
    Optional<Replica.Capture> load() throws IOException {
        List<SnapshotFile> all = opened().list();
        for (SnapshotFile snapshot : all) {
            try {
                Replica.Position position = new Replica.Position(snapshot.term(), snapshot.index());
                Replica.Capture capture = new Replica.Capture(position, opened().read(snapshot));
                published = Optional.of(info(snapshot));
                return Optional.of(capture);
            } catch (FormatException e) {
                LOG.error("cannot use snapshot {}: {}", snapshot.path(), e.getMessage());
                opened().setAside(snapshot);
            }
        }
        published = Optional.empty();
        if (!all.isEmpty()) {
            throw new StorageRefusedException(
                    "every snapshot of this broker is damaged. " + StorageRefusedException.REPLACE);
        }
        return Optional.empty();
    }

    /** Writes a snapshot at a reduced speed. Ratis does not know of it until it is published. */
    SnapshotFile write(Replica.Capture capture) throws IOException {
        return opened().writeUnhurried(
                        capture.position().term(), capture.position().index(), capture.image());
    }

    /**
     * Publishes the newest snapshot to Ratis.
     *
     * @return index up to which the log may be purged, {@link RaftLog#INVALID_LOG_INDEX} when it must be kept
     */
    long publish() throws IOException {
        List<SnapshotFile> all = opened().list();
        published = all.stream().findFirst().map(Snapshots::info);
        return all.size() < 2 ? RaftLog.INVALID_LOG_INDEX : all.get(1).index();
    }

    /** The snapshots on disk, newest first. */
    List<SnapshotFile> all() throws IOException {
        return opened().list();
    }

    /** Size of the newest snapshot on disk; 0 without any. */
    long newestBytes() throws IOException {
        List<SnapshotFile> all = opened().list();
        return all.isEmpty() ? 0 : Files.size(all.get(0).path());
    }

    /** Reads a snapshot; throws {@link FormatException} when it is damaged. */
    StateImage read(SnapshotFile snapshot) throws IOException {
        return opened().read(snapshot);
    }

    /** Index of the newest snapshot that Ratis knows of. */
    OptionalLong publishedIndex() {
        return published.isPresent() ? OptionalLong.of(published.get().getIndex()) : OptionalLong.empty();
    }

    @Override
    @SuppressWarnings("NullAway") // For Ratis null means that there is none.
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return published.orElse(null);
    }

    /** Has no digest: Ratis computes one while it sends the file. */
    @SuppressWarnings("NullAway") // Our own class in that package of Ratis marks all of it as non-null.
    private static SnapshotInfo info(SnapshotFile snapshot) {
        return new SingleFileSnapshotInfo(new FileInfo(snapshot.path(), null), snapshot.term(), snapshot.index());
    }

    @Override
    public void format() {
        // Nothing to prepare: Ratis creates the directory.
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        opened().prune(policy.getNumSnapshotsRetained());
    }

    private SnapshotFiles opened() {
        return files.orElseThrow(() -> new IllegalStateException("the storage is not open"));
    }
}
