package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.SnapshotSettings;
import io.usher.node.replication.StateDigestAt;
import io.usher.node.replication.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * What the only broker of a site left on disk: a log of several files, snapshots in the first and in the newest of
 * them, and entries behind the last snapshot. Chance says after how many entries a snapshot is taken, but not in which
 * file.
 */
final class StoredSite implements AutoCloseable {

    static final BrokerId ONLY = new BrokerId("b1");

    private static final int OFTEN = 20;
    /** Not within the second file, whatever chance says, and once within the third. */
    private static final int SELDOM = 130;
    /** Fewer than from one snapshot to the next. */
    private static final int BEHIND_SNAPSHOT = 50;

    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");

    private final Path folder;
    private final TestSite site;
    private final NavigableMap<Long, String> digests = new TreeMap<>();
    private long markedEarlier;

    /** Starts the broker, with nothing on disk yet. */
    StoredSite(Path folder) {
        this.folder = folder;
        this.site = new TestSite(folder.resolve("site"), 1, snapshotsEvery(OFTEN));
    }

    /** Has the broker write everything, and stops it. */
    void write() throws IOException {
        site.awaitPrimary();
        site.prepare(ONLY, 3);
        assign("first", 60);
        Awaitility.await().until(() -> last() - newestSnapshot() < OFTEN);
        site.stop(ONLY);
        // Each start begins a file of the log.
        startWithRareSnapshots();
        assign("second", 30);
        site.stop(ONLY);
        StorageDamage.copy(site.directory(ONLY), older());
        markedEarlier = last();
        startWithRareSnapshots();
        assignPastTheNextSnapshot();
        site.stop(ONLY);
        StorageDamage.copy(site.directory(ONLY), sound());
        assertThat(logFiles(sound())).hasSizeGreaterThanOrEqualTo(2);
    }

    private static SnapshotSettings snapshotsEvery(int entries) {
        return new SnapshotSettings(entries, 1 << 20, Duration.ofHours(1), 2);
    }

    private void startWithRareSnapshots() {
        ReplicationSettings base = site.settings(ONLY, false);
        site.start(
                ONLY,
                new ReplicationSettings(
                        base.group(), base.storage(), base.election(), base.batching(), snapshotsEvery(SELDOM)));
        site.awaitPrimary();
    }

    private void assign(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            join(site.assign(ONLY, prefix + i, prefix + i));
            StateDigestAt digest = digest();
            digests.put(digest.revision(), digest.digest());
        }
    }

    private void assignPastTheNextSnapshot() throws IOException {
        int count = 0;
        while (newestSnapshot() <= markedEarlier || last() < newestSnapshot() + BEHIND_SNAPSHOT) {
            assertThat(count).as("assignments without a snapshot").isLessThan(1_000);
            assign("third-" + count + "-", 1);
            count++;
        }
    }

    /** Looks at names alone: files come and go meanwhile. */
    private long newestSnapshot() throws IOException {
        try (Stream<Path> groups = Files.list(site.directory(ONLY).resolve("raft"));
                Stream<Path> files = Files.list(groups.findFirst().orElseThrow().resolve("sm"))) {
            return files.map(file -> SNAPSHOT.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1)))
                    .max()
                    .orElse(-1);
        }
    }

    /** The directory of the broker when it had stopped. */
    Path sound() {
        return folder.resolve("sound");
    }

    /** The same without the newest file of the log. */
    Path older() {
        return folder.resolve("older");
    }

    /** Files of the log below a directory, the newest last. */
    static List<Path> logFiles(Path root) throws IOException {
        return StorageDamage.files(root).stream()
                .filter(file -> file.getFileName().toString().startsWith("log_"))
                .toList();
    }

    /** Index of the last entry. */
    long last() {
        return digests.lastKey();
    }

    /** Index up to which the log was surely on disk by the time of {@link #older()}. */
    long markedEarlier() {
        return markedEarlier;
    }

    /** Digest of the state after an entry. */
    String digestAt(long index) {
        return digests.floorEntry(index).getValue();
    }

    /** For a start on a copy of the directory. */
    ReplicationSettings settings(Path directory) {
        ReplicationSettings base = site.settings(ONLY, false);
        return new ReplicationSettings(
                base.group(),
                new StorageSettings(directory, false, 16L << 20),
                base.election(),
                base.batching(),
                base.snapshots());
    }

    /** Starts the broker on a copy of the directory, with Ratis, its files and its threads. */
    void start(Path directory) {
        site.start(ONLY, settings(directory));
    }

    void stop() {
        site.stop(ONLY);
    }

    /** Digest of the running broker as soon as it leads. */
    String digestOfPrimary() {
        site.awaitPrimary();
        return digest().digest();
    }

    private StateDigestAt digest() {
        return join(site.broker(ONLY).digest(0, Deadline.after(LIMIT)));
    }

    @Override
    public void close() {
        site.close();
    }
}
