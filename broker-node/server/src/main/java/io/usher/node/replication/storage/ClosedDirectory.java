package io.usher.node.replication.storage;

import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads facts from a storage directory before it is opened. */
public final class ClosedDirectory {

    private final Path root;

    /** Reads nothing yet. */
    public ClosedDirectory(Path directory) {
        this.root = directory.toAbsolutePath().normalize();
    }

    /**
     * Whether no broker has ever filled the directory, and it contains nothing else.
     *
     * @throws IOException when it cannot be read, or contains files that are not a broker's
     */
    public boolean isNew() throws IOException {
        if (!Files.isDirectory(root)) {
            return true;
        }
        SurvivingDirectory.requireNoneInterrupted(root);
        if (Files.exists(root.resolve(StorageDirectory.IDENTITY))) {
            return false;
        }
        StorageConditions.requireEmpty(root);
        return true;
    }

    /**
     * Whether it contains only a restored backup, with which a broker has yet to found a site. Like an empty directory,
     * it has no votes or acknowledgements.
     *
     * @throws IOException when it cannot be read
     */
    public boolean isRestored() throws IOException {
        StorageIdentity identity = identity();
        boolean isOfBackup = identity.origin().isPresent() && !identity.joined() && !identity.alone();
        return isOfBackup && !identity.formatted();
    }

    /**
     * The least index that its log has reached; -1 when unknown.
     *
     * @throws IOException when it cannot be read
     */
    public long revision() throws IOException {
        StorageIdentity identity = identity();
        Path group =
                root.resolve(StorageDirectory.RAFT).resolve(identity.group().toString());
        long revision = DurableMark.open(root.resolve(StorageDirectory.DURABLE)).index();
        for (Path snapshots : List.of(root.resolve(StorageDirectory.RESTORED), group.resolve("sm"))) {
            for (SnapshotFiles.SnapshotFile snapshot : new SnapshotFiles(snapshots, identity.site()).list()) {
                revision = Math.max(revision, snapshot.index());
            }
        }
        return revision;
    }

    /**
     * The backup that its site was founded from.
     *
     * @throws IOException when it cannot be read
     */
    public Optional<SiteOrigin> origin() throws IOException {
        return identity().origin();
    }

    /**
     * Id of the Raft group that its log is of; empty while it has none.
     *
     * @throws IOException when it cannot be read
     */
    public Optional<UUID> group() throws IOException {
        return Optional.of(identity()).filter(known -> !known.isUndecided()).map(StorageIdentity::group);
    }

    /**
     * Ids of the brokers that founded its site together; empty for a broker that joined one later.
     *
     * @throws IOException when it cannot be read
     */
    public List<String> founders() throws IOException {
        return identity().agreement().map(GroupAgreement::founders).orElse(List.of()).stream()
                .map(BrokerId::value)
                .toList();
    }

    private StorageIdentity identity() throws IOException {
        Path file = root.resolve(StorageDirectory.IDENTITY);
        return StorageIdentity.parse(Files.readAllBytes(file), file);
    }
}
