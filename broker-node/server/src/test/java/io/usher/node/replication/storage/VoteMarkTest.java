package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The vote was for b2 in term 5, the group that of entry 40. */
class VoteMarkTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void mark() throws IOException {
        vote(5, "b2");
        group(40, "b1 b2 b3");
        VoteMark.open(folder.resolve("vote"), folder).advance();
    }

    private void vote(long term, String voted) throws IOException {
        Files.writeString(folder.resolve("raft-meta"), "#\n#Mon\nvotedFor=" + voted + "\nterm=" + term + "\n");
    }

    private void group(long index, String members) throws IOException {
        Files.write(folder.resolve("raft-meta.conf"), storedGroup(index, members));
    }

    /** As Ratis stores who belongs to the group. */
    static byte[] storedGroup(long index, String members) throws IOException {
        return storedGroup(OptionalLong.of(5), index, members);
    }

    private static byte[] storedGroup(OptionalLong term, long index, String members) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        if (term.isPresent()) {
            coded.writeUInt64(1, term.getAsLong());
        }
        coded.writeUInt64(2, index);
        coded.writeString(4, members);
        coded.flush();
        return out.toByteArray();
    }

    private void check() throws IOException {
        check(5, 0);
    }

    private void check(long lastTerm, long snapshot) throws IOException {
        check(log(50, lastTerm), snapshot);
    }

    private void check(InspectedLog log, long snapshot) throws IOException {
        VoteMark.open(folder.resolve("vote"), folder).check(log, snapshot);
    }

    /** Tells of the groups of entries 40 and 44. */
    private static InspectedLog log(long last, long lastTerm) throws IOException {
        TreeMap<Long, Integer> others = new TreeMap<>();
        TreeMap<Long, ByteString> groups = new TreeMap<>();
        groups.put(40L, ByteString.copyFrom(storedGroup(40, "b1 b2 b3")));
        groups.put(44L, ByteString.copyFrom(storedGroup(44, "b1 b2 b4")));
        groups.forEach(
                (index, entry) -> others.put(index, LogSegmentScan.checksum(entry.toByteArray(), 0, entry.size())));
        return new InspectedLog(
                OptionalLong.of(0), last, lastTerm, others.headMap(last, true), groups.headMap(last, true));
    }

    @Test
    void acceptsWhatItWasAndLaterTerms() throws IOException {
        check();
        vote(6, "b3");
        check();
        vote(6, "");
        check();
    }

    @Test
    void refusesAVoteThatIsGoneOrForSomebodyElseOrOlder() throws IOException {
        for (String voted : new String[] {"", "b3"}) {
            vote(5, voted);
            assertThatThrownBy(this::check)
                    .isInstanceOf(StorageRefusedException.class)
                    .hasMessageContaining("it held the vote for b2 in term 5");
        }
        vote(4, "b2");
        assertThatThrownBy(() -> check(4, 0)).hasMessageContaining("its term was 5, found 4");
        assertThatThrownBy(this::check).hasMessageContaining("its term must be at least 5");
        Files.writeString(folder.resolve("raft-meta"), "term=5\n");
        assertThatThrownBy(this::check).hasMessageContaining("it must hold a term and a vote");
    }

    @Test
    void refusesAnotherGroupThanBeforeUnlessTheLogOrASnapshotBroughtIt() throws IOException {
        group(40, "b1 b2 b4");
        assertThatThrownBy(this::check).hasMessageContaining("it held the group of entry 40");
        group(39, "b1");
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);
        Files.delete(folder.resolve("raft-meta.conf"));
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);

        group(44, "b1 b2 b4");
        assertThatCode(this::check).doesNotThrowAnyException();
        group(45, "b1 b2 b4");
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);
        assertThatThrownBy(() -> check(5, 45))
                .as("the log has a command there")
                .isInstanceOf(StorageRefusedException.class);
        group(60, "b1 b2 b4");
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);
        check(5, 60);
    }

    @Test
    void refusesAGroupThatTheLogTellsOtherwise() throws IOException {
        group(44, "b1 b2 b5");
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);
    }

    /** After a start the log is applied again, and each group in it written once more. */
    @Test
    void putsTheLaterGroupBackWhereACrashLeftAnEarlierOneOfTheLog() throws IOException {
        group(44, "b1 b2 b4");
        VoteMark.open(folder.resolve("vote"), folder).advance();

        group(40, "b1 b2 b3");
        assertThatThrownBy(() -> check(log(43, 5), 0))
                .as("the log ends before the later one")
                .isInstanceOf(StorageRefusedException.class)
                .hasMessageContaining("it held the group of entry 44, found another one, of entry 40");
        check();
        assertThat(folder.resolve("raft-meta.conf")).hasBinaryContent(storedGroup(44, "b1 b2 b4"));

        group(40, "b1 b2 b5");
        assertThatThrownBy(this::check).isInstanceOf(StorageRefusedException.class);
    }

    /** It came with a snapshot at first, without its term. */
    @Test
    void acceptsTheSameGroupOnceMoreFromTheLog() throws IOException {
        Files.write(folder.resolve("raft-meta.conf"), storedGroup(OptionalLong.empty(), 44, "b1 b2 b4"));
        VoteMark.open(folder.resolve("vote"), folder).advance();
        check();
        group(44, "b1 b2 b4");
        check();
    }

    @Test
    void refusesAMarkThatIsDamaged() throws IOException {
        Path mark = folder.resolve("vote");
        Files.writeString(mark, Files.readString(mark).replace("voted=b2", "voted=b3"));
        assertThatThrownBy(this::check)
                .isInstanceOf(StorageRefusedException.class)
                .hasMessageContaining("cannot be trusted");
        Files.delete(mark);
        check();
        assertThat(mark).doesNotExist();
    }
}
