package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedInputStream;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.digest.StateDigest;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.storage.StorageDirectory;
import io.usher.node.replication.storage.StorageRefusedException;
import io.usher.node.replication.storage.SurvivingDirectory;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a start makes of a directory that a broker wrote and chance damaged: the state of some entry that was committed,
 * and of none before the durable mark, or a refusal that says what to do. Never anything else.
 * {@code -Dusher.test.damages} for more damages than usual, {@code -Dusher.test.seed} to repeat a run.
 */
class StorageDamageTest {

    private static final int DAMAGES = Integer.getInteger("usher.test.damages", 150);
    private static final long SEED = Long.getLong("usher.test.seed", System.nanoTime() & 0xFFFFFF);
    /** Of so many damages one is tried with Ratis, too, which takes longer. */
    private static final int WHOLE_STARTS = 30;

    @TempDir
    private static Path folder;

    /** In memory where that is possible: on disk every name that comes or goes waits for it. */
    private static Path copies = Path.of("");

    private static StoredSite site;
    private static UUID group = new UUID(0, 0);

    @BeforeAll
    static void fill() throws IOException {
        System.out.println("storage damages: " + DAMAGES + ", seed " + SEED);
        Path memory = Path.of("/dev/shm");
        copies = Files.createTempDirectory(Files.isWritable(memory) ? memory : folder, "usher-damages");
        site = new StoredSite(folder);
        site.write();
        group = groupOf(site.sound());
    }

    @AfterAll
    static void close() throws IOException {
        site.close();
        delete(copies);
    }

    /**
     * What came of a start.
     *
     * @param index of the last entry
     */
    private record Begun(long index, String digest) {}

    /** As {@link Replication} and Ratis do it, without ports and threads. */
    private static Begun begin(Path directory) throws IOException {
        ReplicationSettings settings = site.settings(directory);
        try (StorageDirectory storage = StorageDirectory.open(settings.group(), settings.storage())) {
            Path group = storage.raftDirectory().resolve(storage.group().toString());
            Snapshots snapshots = new Snapshots(new SiteId("test"));
            snapshots.open(group.resolve("sm"));
            Optional<Replica.Capture> capture = snapshots.load();
            storage.continueLogFrom(
                    capture.map(at -> at.position().index()).orElse(-1L),
                    capture.map(at -> at.image().applied().index()).orElse(-1L));
        }
        return recover(directory);
    }

    /** Reads everything without asking whether anything is damaged, as a recovery of the site does. */
    private static Begun recover(Path directory) throws IOException {
        ReplicationSettings settings = site.settings(directory);
        try (SurvivingDirectory surviving = SurvivingDirectory.open(settings.group(), settings.storage())) {
            StoredState.Found found = StoredState.read(surviving);
            return new Begun(found.lastIndex(), StateDigest.of(found.image()));
        }
    }

    private static void requireRight(Begun begun, long marked, String what) {
        assertThat(begun.index()).as(what).isGreaterThanOrEqualTo(marked).isLessThanOrEqualTo(site.last() + 1);
        assertThat(begun.digest())
                .as(what + ": state of entry " + begun.index())
                .isEqualTo(site.digestAt(begun.index()));
    }

    private static Path fresh(String name) throws IOException {
        Path copy = copies.resolve(name);
        StorageDamage.copy(site.sound(), copy);
        return copy;
    }

    private static void delete(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    @Test
    void beginsWithTheRightStateWhenNothingIsDamaged() throws IOException {
        Path directory = fresh("whole");
        requireRight(begin(directory), site.last(), "nothing");
        startWhole(directory, Optional.of(recover(directory)), "nothing");
    }

    @Test
    void neitherShortensTheLogNorForgetsAVoteNorGivesAWrongStateWhateverIsDamaged() throws IOException {
        Random random = new Random(SEED);
        int refused = 0;
        for (int i = 0; i < DAMAGES; i++) {
            Path directory = fresh("damaged" + i);
            String what =
                    "seed " + SEED + ", damage " + i + ": " + new StorageDamage(random).damage(directory, site.older());
            tryTo(StorageDamageTest::recover, directory, what)
                    .ifPresent(state -> requireRight(state, site.last(), what));
            Optional<Begun> begun = tryTo(StorageDamageTest::begin, directory, what);
            begun.ifPresent(state -> requireRight(state, site.last(), what));
            if (begun.isPresent()) {
                requireSameVote(directory, what);
                requireSameGroup(directory, what);
            } else {
                refused++;
            }
            if (i % WHOLE_STARTS == 0) {
                startWhole(directory, begun, what);
            }
            delete(directory);
        }
        System.out.println("storage damages: " + refused + " of " + DAMAGES + " refused, the others without effect");
        assertThat(refused).isBetween(DAMAGES / 4, DAMAGES);
    }

    /** Somebody who uses the directory. */
    private interface User {
        Begun use(Path directory) throws IOException;
    }

    /** Empty when it is refused in words for administrators. */
    private static Optional<Begun> tryTo(User user, Path directory, String what) {
        try {
            return Optional.of(user.use(directory));
        } catch (StorageRefusedException e) {
            assertThat(e.getMessage()).as(what).matches("(?s).*(estore|[Rr]emove|Recover|add|correct|give|replace).*");
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw new AssertionError(what + " must be refused in words for administrators", e);
        }
    }

    /** A later term with whatever vote is safe: in that term it gave none yet. */
    private static void requireSameVote(Path directory, String what) throws IOException {
        Properties before = vote(site.sound());
        Properties after = vote(directory);
        long term = Long.parseLong(after.getProperty("term"));
        long termBefore = Long.parseLong(before.getProperty("term"));
        assertThat(term).as(what).isGreaterThanOrEqualTo(termBefore);
        if (term == termBefore) {
            assertThat(after).as(what).isEqualTo(before);
        }
    }

    /** The Raft group follows from the site, and its members are those of the latest entry about them. */
    private static void requireSameGroup(Path directory, String what) throws IOException {
        assertThat(groupOf(directory)).as(what).isEqualTo(group);
        assertThat(Files.readAllBytes(only(directory, "raft-meta.conf")))
                .as(what + ": members")
                .isEqualTo(Files.readAllBytes(only(site.sound(), "raft-meta.conf")));
    }

    private static UUID groupOf(Path directory) throws IOException {
        ReplicationSettings settings = site.settings(directory);
        try (StorageDirectory storage = StorageDirectory.open(settings.group(), settings.storage())) {
            return storage.group();
        }
    }

    private static Path only(Path root, String name) throws IOException {
        return StorageDamage.files(root).stream()
                .filter(path -> path.endsWith(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " below " + root));
    }

    private static Properties vote(Path root) throws IOException {
        Path file = only(root, "raft-meta");
        Properties properties = new Properties();
        // As Ratis reads it: a flipped bit in the comment on top leaves the vote what it is.
        properties.load(new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        return properties;
    }

    /** With Ratis, its files and its threads. */
    private static void startWhole(Path directory, Optional<Begun> expected, String what) throws IOException {
        try {
            site.start(directory);
        } catch (RuntimeException e) {
            assertThat(expected).as(what).isEmpty();
            assertThat(e).as(what).hasStackTraceContaining(StorageRefusedException.class.getName());
            return;
        }
        try {
            assertThat(expected).as(what).isPresent();
            assertThat(site.digestOfPrimary())
                    .as(what)
                    .isEqualTo(expected.orElseThrow().digest());
        } finally {
            site.stop();
        }
    }

    /** The first entry told who belongs to the group, and that was noted elsewhere only once it was on disk. */
    private static int behindFirstEntry(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int header = "RaftLog1".length();
        CodedInputStream in = CodedInputStream.newInstance(bytes, header, bytes.length - header);
        int length = in.readRawVarint32();
        int checksum = 4;
        return header + in.getTotalBytesRead() + length + checksum;
    }

    /** Only a disk that forgets what it had written leaves this; Ratis would never lead nor follow again. */
    @Test
    void goesOnFromASnapshotThatTheLogDoesNotReach() throws IOException {
        Path directory = withEarlierMarks("short");
        List<Path> files = StoredSite.logFiles(directory);
        Path newest = files.get(files.size() - 1);
        try (FileChannel log = FileChannel.open(newest, StandardOpenOption.WRITE)) {
            log.truncate(behindFirstEntry(newest));
        }

        Begun begun = begin(directory);

        assertThat(begun.index()).isGreaterThan(site.markedEarlier());
        startWhole(directory, Optional.of(begun), "a log that ends before the snapshot");
    }

    private static Path withEarlierMarks(String name) throws IOException {
        Path directory = fresh(name);
        for (String mark : List.of("durable", "vote")) {
            Files.copy(site.older().resolve(mark), directory.resolve(mark), StandardCopyOption.REPLACE_EXISTING);
        }
        return directory;
    }

    @Test
    void healsEveryEndThatACrashTore() throws IOException {
        Random random = new Random(SEED);
        List<Long> begunAt = new ArrayList<>();
        for (int i = 0; i < DAMAGES / 3; i++) {
            Path directory = withEarlierMarks("torn" + i);
            List<Path> files = StoredSite.logFiles(directory);
            Path newest = files.get(files.size() - 1);
            String what = "seed " + SEED + ", tear " + i + ": "
                    + new StorageDamage(random).tear(newest, behindFirstEntry(newest));
            Optional<Begun> begun = tryTo(StorageDamageTest::begin, directory, what);
            assertThat(begun).as(what).isPresent();
            requireRight(begun.orElseThrow(), site.markedEarlier(), what);
            begunAt.add(begun.orElseThrow().index());
            if (i % WHOLE_STARTS == 0) {
                startWhole(directory, begun, what);
            }
            delete(directory);
        }
        assertThat(begunAt.stream().distinct().count())
                .as("ends of the log: %s", begunAt)
                .isGreaterThan(3);
    }
}
