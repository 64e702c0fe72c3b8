package io.usher.node.replication.storage;

import io.usher.core.state.StateImage;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.files.AtomicFile;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of a stopped broker that is the only one left of its site. No other process can open it meanwhile. It
 * is reinitialized from a given state, and the old content is kept beside it. A crash in between leaves either the old
 * content, or a directory with which no broker starts until the same recovery is requested again. Not thread-safe.
 */
public final class SurvivingDirectory implements AutoCloseable {

    /** The future content of the directory; the recovery is decided once it contains an identity. */
    private static final String NEXT = "recovery";

    private static final String BEFORE = "before-recovery-";
    private static final String CURRENT = "current";
    private static final String SNAPSHOTS = "sm";

    private final Path root;
    private final StorageLock lock;
    private final PeerGroup group;

    private SurvivingDirectory(Path root, StorageLock lock, PeerGroup group) {
        this.root = root;
        this.lock = lock;
        this.group = group;
    }

    /**
     * Opens the directory; changes nothing in it.
     *
     * @throws StorageRefusedException when a broker runs on it, or it is not this broker's
     * @throws IOException when it cannot be read
     */
    public static SurvivingDirectory open(PeerGroup group, StorageSettings settings) throws IOException {
        Path root = settings.directory().toAbsolutePath().normalize();
        Path identity = root.resolve(StorageDirectory.IDENTITY);
        Path next = next(root).resolve(StorageDirectory.IDENTITY);
        if (!Files.exists(identity) && !Files.exists(next)) {
            throw new StorageRefusedException("storage directory " + root + " must contain the data of broker "
                    + group.self() + " of site " + group.site() + ", found no broker data; correct the directory");
        }
        StorageLock lock = StorageLock.take(root);
        try {
            Path present = Files.exists(next) ? next : identity;
            StorageConditions.requireOwn(root, StorageIdentity.parse(Files.readAllBytes(present), present), group);
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            return new SurvivingDirectory(root, lock, group);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Refuses a directory that is partly old and partly new. */
    static void requireNoneInterrupted(Path root) throws StorageRefusedException {
        if (isInterrupted(root)) {
            throw new StorageRefusedException("the recovery of the site in " + root
                    + " was interrupted; run 'usher site recover' again with --i-accept-data-loss to resume it");
        }
    }

    /** Refuses a directory in which a crash interrupted {@link #beginAnew}. */
    public void requireNoneInterrupted() throws StorageRefusedException {
        requireNoneInterrupted(root);
    }

    private static boolean isInterrupted(Path root) {
        return Files.exists(next(root).resolve(StorageDirectory.IDENTITY));
    }

    private static Path next(Path root) {
        return root.resolve(NEXT);
    }

    /** The directory in which Ratis keeps the log. */
    public Path log() throws IOException {
        return raft().resolve(CURRENT);
    }

    /** The snapshots. */
    public SnapshotFiles snapshots() throws IOException {
        return new SnapshotFiles(raft().resolve(SNAPSHOTS), group.site());
    }

    private Path raft() throws IOException {
        return root.resolve(StorageDirectory.RAFT).resolve(identity().group().toString());
    }

    private StorageIdentity identity() throws IOException {
        Path file = root.resolve(StorageDirectory.IDENTITY);
        return StorageIdentity.parse(Files.readAllBytes(file), file);
    }

    /**
     * Index up to which the log was on disk and committed for certain, not long before the broker ended; -1 for none.
     */
    public long durableIndex() throws IOException {
        return DurableMark.open(root.resolve(StorageDirectory.DURABLE)).index();
    }

    /**
     * Begins anew.
     *
     * @param begin state at the revision from which the log of the new site goes on
     * @return where the old content is kept
     */
    public Path beginAnew(SiteOrigin origin, StateImage begin) throws IOException {
        Path next = next(root);
        if (Files.exists(next)) {
            // Without an identity in it, no file has been moved yet.
            InterruptedInstallation.deleteTree(next);
        }
        Path restored = Files.createDirectories(next.resolve(StorageDirectory.RESTORED));
        new SnapshotFiles(restored, group.site())
                .write(StorageDirectory.FIRST_TERM, begin.applied().index(), begin);
        AtomicFile.sync(root);
        StorageIdentity identity = StorageIdentity.alone(group.site(), group.self(), origin);
        DurableFile.write(next.resolve(StorageDirectory.IDENTITY), out -> out.write(identity.toBytes()));
        return exchange();
    }

    /** Finishes an interrupted {@link #beginAnew}; empty when none was interrupted. */
    public Optional<Path> finishInterrupted() throws IOException {
        return isInterrupted(root) ? Optional.of(exchange()) : Optional.empty();
    }

    /**
     * The location of the old content after the directory was recovered or restored and before its broker was started;
     * otherwise empty.
     *
     * @param attempt which recovery is requested
     * @throws StorageRefusedException when it was recovered or restored with another attempt
     */
    public Optional<Path> begunAs(int attempt) throws IOException {
        if (isInterrupted(root) || restored().list().isEmpty()) {
            return Optional.empty();
        }
        StorageIdentity identity = identity();
        if (!identity.alone() || identity.origin().isEmpty()) {
            return Optional.empty();
        }
        Path before = before(identity);
        int begun = identity.origin().get().attempt();
        if (begun != attempt) {
            throw new StorageRefusedException("the site in " + root + " was recovered with --attempt " + begun
                    + ", and its broker has not run since: start it, or, to recover it with --attempt " + attempt
                    + ", first delete " + StorageDirectory.IDENTITY + " and " + StorageDirectory.RESTORED
                    + " there, and move back what is in " + before.getFileName());
        }
        return Optional.of(before);
    }

    private SnapshotFiles restored() {
        return new SnapshotFiles(root.resolve(StorageDirectory.RESTORED), group.site());
    }

    private Path before(StorageIdentity begun) {
        return root.resolve(BEFORE + begun.storage().toString().substring(0, 8));
    }

    /**
     * The state that the directory begins with, once it was recovered or restored and before its broker was started.
     */
    public StateImage begun() throws IOException {
        SnapshotFiles files = restored();
        Optional<SnapshotFiles.SnapshotFile> file = files.list().stream().findFirst();
        return files.read(file.orElseThrow(() -> new IOException("there is no snapshot in " + root)));
    }

    /** Each step may be the last before a crash, and is not repeated. */
    private Path exchange() throws IOException {
        Path next = next(root);
        Path identity = next.resolve(StorageDirectory.IDENTITY);
        Path before = before(StorageIdentity.parse(Files.readAllBytes(identity), identity));
        Path restored = next.resolve(StorageDirectory.RESTORED);
        if (Files.exists(restored)) {
            Files.createDirectories(before);
            for (Path old : old()) {
                AtomicFile.rename(old, before.resolve(old.getFileName()));
            }
            AtomicFile.sync(before);
            AtomicFile.sync(root);
            AtomicFile.rename(restored, root.resolve(StorageDirectory.RESTORED));
            AtomicFile.sync(root);
        }
        AtomicFile.rename(identity, root.resolve(StorageDirectory.IDENTITY));
        AtomicFile.sync(root);
        InterruptedInstallation.deleteTree(next);
        return before;
    }

    private List<Path> old() throws IOException {
        try (Stream<Path> list = Files.list(root)) {
            return list.filter(path -> !stays(path.getFileName().toString())).toList();
        }
    }

    /**
     * The lock stays because it is held, the access record and the site keys go on, and the content kept by earlier
     * recoveries stays where they reported it.
     */
    private static boolean stays(String name) {
        return name.equals(NEXT)
                || name.equals(StorageLock.FILE)
                || name.equals(StorageDirectory.ACCESS_RECORD)
                || name.equals(SiteKeyFiles.DIRECTORY)
                || name.equals("lost+found")
                || name.startsWith(BEFORE);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
