package io.usher.node.replication.storage;

import io.usher.core.state.StateImage;
import io.usher.node.files.AtomicFile;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicaStatus.DiskSpace;
import io.usher.node.replication.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The storage directory of one broker. Only one process at a time can open it. It belongs to one broker of one site
 * forever, and is never emptied or formatted anew.
 */
public final class StorageDirectory implements AutoCloseable {

    /** The subdirectory of the access record, which is no part of the replicated state. */
    public static final String ACCESS_RECORD = "access-record";

    static final String IDENTITY = "identity";
    static final String RAFT = "raft";
    static final String DURABLE = "durable";
    static final String VOTE = "vote";
    private static final String CURRENT = "current";
    /** The snapshot with which a restored site begins, until Ratis has a directory for it. */
    static final String RESTORED = "restored";
    /**
     * Term of a state that was written in no term. Ratis treats a log that ends in term 0 as empty, and never lets a
     * broker with it lead.
     */
    static final long FIRST_TERM = 1;

    private final Path root;
    private final StorageLock lock;
    private final LogDirectory logDirectory;
    private final DurableMark durable;
    private StorageIdentity identity;
    private Optional<VoteMark> vote = Optional.empty();
    private InspectedLog log = InspectedLog.EMPTY;

    private StorageDirectory(Path root, StorageLock lock, StorageIdentity identity, DurableMark durable) {
        this.root = root;
        this.lock = lock;
        this.identity = identity;
        this.durable = durable;
        this.logDirectory = new LogDirectory(
                root.resolve(RAFT).resolve(identity.group().toString()).resolve(CURRENT), AtomicFile::sync);
    }

    /**
     * Opens the directory, and fills an empty one if this is the broker's first start.
     *
     * @throws StorageRefusedException when it must not be used
     * @throws IOException when it cannot be read or written
     */
    public static StorageDirectory open(PeerGroup group, StorageSettings settings) throws IOException {
        make(settings.directory());
        // An administrator may have replaced the directory by a link, to move it to another disk.
        Path root = settings.directory().toRealPath();
        SurvivingDirectory.requireNoneInterrupted(root);
        DivergenceMark.requireNone(root);
        Path identityFile = root.resolve(IDENTITY);
        if (!Files.exists(identityFile)) {
            StorageConditions.requireEmpty(root);
            if (!settings.firstStart()) {
                throw StorageConditions.emptyRefusal(root, group);
            }
        }
        StorageLock lock = StorageLock.take(root);
        try {
            StorageIdentity identity = Files.exists(identityFile)
                    ? StorageIdentity.parse(Files.readAllBytes(identityFile), identityFile)
                    : fill(root, group, group.joins(), Optional.empty());
            StorageConditions.requireOwn(root, identity, group);
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            Files.createDirectories(root.resolve(RAFT));
            return new StorageDirectory(root, lock, identity, DurableMark.open(root.resolve(DURABLE)));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Fills an empty directory with a state, so that the broker's first start founds a site that begins with it.
     *
     * @param begin state at the revision from which the log of the new site continues
     * @throws StorageRefusedException when the directory is not empty or lacks space; nothing was written then
     * @throws IOException when it cannot be written; its content is worthless then
     */
    public static void restore(PeerGroup group, StorageSettings settings, SiteOrigin origin, StateImage begin)
            throws IOException {
        make(settings.directory());
        Path root = settings.directory().toRealPath();
        StorageLock lock = StorageLock.take(root);
        try {
            StorageConditions.requireEmpty(root);
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            Path restored = Files.createDirectory(root.resolve(RESTORED));
            new SnapshotFiles(restored, group.site())
                    .write(FIRST_TERM, begin.applied().index(), begin);
            // A broker that once joined an existing site founds this one all the same; otherwise it would wait forever
            // to be added.
            fill(root, group, false, Optional.of(origin));
        } finally {
            lock.close();
        }
    }

    /**
     * Marks an empty directory as that of a broker which has never voted, so that it founds its site without being told
     * that this is its first start. Does nothing if the broker has the directory already.
     *
     * @throws StorageRefusedException when it belongs to another broker, contains other files, or lacks space
     * @throws IOException when it cannot be written
     */
    public static void prepare(PeerGroup group, StorageSettings settings) throws IOException {
        make(settings.directory());
        Path root = settings.directory().toRealPath();
        Path identityFile = root.resolve(IDENTITY);
        if (Files.exists(identityFile)) {
            StorageConditions.requireOwn(
                    root, StorageIdentity.parse(Files.readAllBytes(identityFile), identityFile), group);
            return;
        }
        StorageLock lock = StorageLock.take(root);
        try {
            StorageConditions.requireEmpty(root);
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            fill(root, group, false, Optional.empty());
        } finally {
            lock.close();
        }
    }

    /**
     * Fills an empty directory for a broker that joins an existing site, so that its first start joins it.
     *
     * @param origin the backup that the site was founded from
     * @param raft its Raft group; empty for the one that follows from the site and its origin
     * @throws IOException when it is not empty, or cannot be written
     */
    public static void join(PeerGroup group, StorageSettings settings, Optional<SiteOrigin> origin, Optional<UUID> raft)
            throws IOException {
        make(settings.directory());
        Path root = settings.directory().toRealPath();
        StorageLock lock = StorageLock.take(root);
        try {
            StorageConditions.requireEmpty(root);
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            StorageIdentity identity = StorageIdentity.create(group.site(), group.self(), group.joins(), origin);
            writeIdentity(
                    root,
                    raft.map(agreed -> identity.with(new GroupAgreement(List.of(), agreed, true)))
                            .orElse(identity));
        } finally {
            lock.close();
        }
    }

    /** The files contain roles and sessions, so the directory is private. An existing one keeps its mode. */
    static void make(Path root) throws IOException {
        Files.createDirectories(
                root.toAbsolutePath().normalize(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private static StorageIdentity fill(Path root, PeerGroup group, boolean joined, Optional<SiteOrigin> origin)
            throws IOException {
        StorageIdentity identity = StorageIdentity.create(group.site(), group.self(), joined, origin);
        writeIdentity(root, identity);
        return identity;
    }

    static void writeIdentity(Path root, StorageIdentity identity) throws IOException {
        DurableFile.write(root.resolve(IDENTITY), out -> out.write(identity.toBytes()));
    }

    /**
     * The directory of Ratis's groups, inspected, and repaired where a crash left an operation half done.
     *
     * @throws StorageRefusedException when data that may have been acknowledged is damaged or missing
     */
    public Path raftDirectory() throws IOException {
        Path raft = root.resolve(RAFT);
        Path groupDirectory = raft.resolve(group().toString());
        boolean wasInstalling = InterruptedInstallation.repair(groupDirectory);
        Path current = groupDirectory.resolve(CURRENT);
        // Every start gives Ratis the first members, which may change until the site is founded. Its copy may not.
        Files.deleteIfExists(current.resolve("raft-meta.bootstrap"));
        boolean present = Files.exists(current.resolve("raft-meta"));
        if (identity.formatted() && !present) {
            throw gone("the log", groupDirectory);
        }
        if (identity.formatted() && !durable.exists()) {
            throw gone("the record of how much of the log was on disk", root.resolve(DURABLE));
        }
        SnapshotFiles snapshots = new SnapshotFiles(groupDirectory.resolve("sm"), identity.site());
        snapshots.takeBack();
        long snapshot = snapshots.list().stream()
                .mapToLong(SnapshotFiles.SnapshotFile::index)
                .max()
                .orElse(-1);
        log = LogInspector.inspect(current, durable.index(), snapshot);
        VoteMark mark = VoteMark.open(root.resolve(VOTE), current);
        if (present) {
            // Ratis records the members of the group with the first part of a snapshot, which may be the only one.
            boolean hasGroupOfPrimary = wasInstalling || (snapshots.isNewestReceived() && log.last() <= snapshot);
            mark.check(log, hasGroupOfPrimary ? Long.MAX_VALUE : snapshot);
            mark.advance();
        }
        vote = Optional.of(mark);
        return raft;
    }

    private StorageRefusedException gone(String what, Path from) {
        return new StorageRefusedException(what + " of broker " + identity.broker() + " is gone from " + from
                + ". Check that the right disk is mounted. " + StorageRefusedException.REPLACE);
    }

    /**
     * Makes the inspected log continue a snapshot, or refuses. A log that ends before the snapshot is removed: the
     * snapshot contains all of it, and Ratis could append nothing to it.
     *
     * @param index of the last entry that the snapshot reflects, -1 without a snapshot
     * @param command index of the last entry whose commands are in its state
     * @throws StorageRefusedException when entries between them are missing, or not in the state
     */
    public void continueLogFrom(long index, long command) throws IOException {
        log.requireGoesOnFrom(index, command, durable.index());
        if (log.endsBefore(index)) {
            LogInspector.remove(root.resolve(RAFT).resolve(group().toString()).resolve(CURRENT), log.last(), index);
            log = InspectedLog.EMPTY;
        }
    }

    /** Id of the Raft group that this broker belongs to. */
    public UUID group() {
        return identity.group();
    }

    /**
     * Moves the snapshot of a restored site to those of Ratis; does nothing in all other cases.
     *
     * @param snapshots where Ratis keeps them; the log is empty, and not open yet
     */
    public void installRestored(Path snapshots) throws IOException {
        Path restored = root.resolve(RESTORED);
        if (!Files.isDirectory(restored)) {
            return;
        }
        Files.createDirectories(snapshots);
        for (SnapshotFiles.SnapshotFile snapshot : new SnapshotFiles(restored, identity.site()).list()) {
            AtomicFile.rename(snapshot.path(), snapshots.resolve(snapshot.path().getFileName()));
        }
        AtomicFile.sync(snapshots);
        Files.delete(restored);
        AtomicFile.sync(root);
    }

    /**
     * Makes a snapshot from the primary durable before it replaces the existing ones. Ratis has only written it, and
     * deletes the others and the log at once.
     */
    public void syncReceivedSnapshot() throws IOException {
        DurableFile.syncTree(root.resolve(RAFT).resolve(group().toString()).resolve(InterruptedInstallation.PARTS));
    }

    /** The backup that the site was founded from. */
    public Optional<SiteOrigin> origin() {
        return identity.origin();
    }

    /** Whether this broker joined an existing site, now or at its first start. */
    public boolean joined() {
        return identity.joined();
    }

    /** Whether this broker founds its site alone, because it is the only one left of another site. */
    public boolean alone() {
        return identity.alone();
    }

    /** Records how far the log is on disk. Only for committed entries, since others may be truncated. */
    public void markDurable(long committedAndFlushed) throws IOException {
        durable.advance(committedAndFlushed);
        if (vote.isPresent()) {
            vote.get().advance();
        }
    }

    /**
     * Records the members of the group that came with a snapshot: the log does not contain them before the broker has
     * caught up.
     */
    public void markGroup() throws IOException {
        if (vote.isPresent()) {
            vote.get().advance();
        }
    }

    /** From now on an empty log is a loss. To be called before the broker can vote. */
    public void markFormatted() throws IOException {
        if (!identity.formatted()) {
            AtomicFile.sync(root.resolve(RAFT));
            durable.create();
            identity = identity.withFormatted();
            writeIdentity(root, identity);
        }
    }

    /** From now on no broker starts with this directory; the refusal repeats the reason. */
    public void markDiverged(String why) throws IOException {
        DivergenceMark.write(root, why);
    }

    /** The directory of the log, the vote and the members of the group. */
    public LogDirectory logDirectory() {
        return logDirectory;
    }

    /** Whether a broker has run with this directory. */
    public boolean isFormatted() {
        return identity.formatted();
    }

    /** The current disk space. */
    public DiskSpace space() throws IOException {
        UsedSpace used = new UsedSpace();
        Files.walkFileTree(root, used);
        return new DiskSpace(used.bytes(), freeBytes());
    }

    /** The free space of the disk. */
    public long freeBytes() throws IOException {
        return StorageConditions.freeBytes(root);
    }

    @Override
    public void close() throws IOException {
        try {
            logDirectory.close();
        } finally {
            lock.close();
        }
    }
}
