package io.usher.node.replication.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A recent copy of Ratis's two metadata files: the vote of this broker, and the members of the group. Ratis writes both
 * without a checksum, treats a lost vote as never given, and uses the members from the configuration when it cannot
 * read the other. A broker that forgets a vote may help to elect a second primary. Thread-safe.
 */
final class VoteMark {

    private static final Pattern FORMAT = Pattern.compile(
            "term=(\\d{1,18})\nvoted=(.*)\ngroup=(-?\\d{1,18}):([0-9a-f]{1,8})\nchecksum=([0-9a-f]+)\n");

    private static final String REMEDY =
            "This broker may have lost the record of its votes. " + StorageRefusedException.REPLACE;

    private final Path file;
    private final Path vote;
    private final Path group;
    private Optional<Content> known;

    /**
     * The content of both files in short.
     *
     * @param voted the broker that it voted for in this term; empty for none
     * @param groupIndex of the entry with the current members of the group, -1 while the log has none
     * @param groupChecksum of the whole file
     */
    record Content(long term, String voted, long groupIndex, int groupChecksum) {

        private String text() {
            String body = "term=" + term + "\nvoted=" + voted + "\ngroup=" + groupIndex + ":"
                    + Integer.toHexString(groupChecksum) + "\n";
            return body + "checksum=" + Integer.toHexString(checksum(body.getBytes(StandardCharsets.UTF_8))) + "\n";
        }
    }

    private VoteMark(Path file, Path current, Optional<Content> known) {
        this.file = file;
        this.vote = current.resolve("raft-meta");
        this.group = current.resolve("raft-meta.conf");
        this.known = known;
    }

    /** @param current where Ratis keeps its files */
    static VoteMark open(Path file, Path current) throws IOException {
        if (!Files.exists(file)) {
            return new VoteMark(file, current, Optional.empty());
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Matcher matcher = FORMAT.matcher(text);
        if (matcher.matches()) {
            Content content = new Content(
                    Long.parseLong(matcher.group(1)),
                    matcher.group(2),
                    Long.parseLong(matcher.group(3)),
                    Integer.parseUnsignedInt(matcher.group(4), 16));
            if (content.text().equals(text)) {
                return new VoteMark(file, current, Optional.of(content));
            }
        }
        throw new StorageRefusedException(file + " is damaged, so the vote beside it cannot be trusted. " + REMEDY);
    }

    /** Records the current content of the files. */
    synchronized void advance() throws IOException {
        if (!Files.exists(vote)) {
            return;
        }
        Content now = read();
        if (!known.equals(Optional.of(now))) {
            // The mark must not outlast a rename that Ratis has only just made.
            AtomicFile.sync(vote.resolveSibling("."));
            DurableFile.write(file, out -> out.write(now.text().getBytes(StandardCharsets.UTF_8)));
            known = Optional.of(now);
        }
    }

    /**
     * Refuses files that are damaged, or older than the mark. An older group is corrected when the log contains the
     * later one.
     *
     * @param snapshot index of the newest snapshot, or of any that may have been in transfer; -1 without one
     */
    synchronized void check(InspectedLog log, long snapshot) throws IOException {
        Content found = read();
        if (found.term() < log.lastTerm()) {
            throw refused(
                    vote,
                    "its term must be at least " + log.lastTerm() + ", the term of the log, found " + found.term());
        }
        if (known.isEmpty()) {
            return;
        }
        Content before = known.get();
        if (found.term() < before.term()) {
            throw refused(vote, "its term was " + before.term() + ", found " + found.term());
        }
        if (found.term() == before.term()
                && !before.voted().isEmpty()
                && !before.voted().equals(found.voted())) {
            throw refused(
                    vote, "it held the vote for " + before.voted() + " in term " + found.term() + " and does not now");
        }
        if (!putGroupBack(before, found, log)) {
            checkGroup(before, found, log, snapshot);
        }
    }

    /**
     * After a start Ratis applies the log again, and writes every group in it to the file once more. A crash meanwhile
     * leaves an earlier one, which is no damage if the log has the later one, too.
     */
    private boolean putGroupBack(Content before, Content found, InspectedLog log) throws IOException {
        ByteString later = log.groups().get(before.groupIndex());
        if (later == null
                || found.groupIndex() >= before.groupIndex()
                || !log.holds(found.groupIndex(), found.groupChecksum())) {
            return false;
        }
        DurableFile.write(group, later::writeTo);
        return true;
    }

    private void checkGroup(Content before, Content found, InspectedLog log, long snapshot)
            throws StorageRefusedException {
        boolean isSame = found.groupIndex() == before.groupIndex() && found.groupChecksum() == before.groupChecksum();
        // A group that came with a snapshot is written without its term, and once more when the log has reached it.
        boolean isFromLog =
                found.groupIndex() >= before.groupIndex() && log.holds(found.groupIndex(), found.groupChecksum());
        boolean isFromSnapshot = found.groupIndex() > before.groupIndex()
                && found.groupIndex() <= snapshot
                && !log.holds(found.groupIndex());
        if (!isSame && !isFromLog && !isFromSnapshot) {
            throw refused(
                    group,
                    "it held the group of entry " + before.groupIndex() + ", found another one, of entry "
                            + found.groupIndex());
        }
    }

    private Content read() throws IOException {
        Properties properties = new Properties();
        byte[] bytes = Files.readAllBytes(vote);
        try {
            properties.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
            String term = properties.getProperty("term", "");
            String voted = properties.getProperty("votedFor", "");
            if (properties.size() != 2 || !term.matches("\\d{1,18}") || !properties.containsKey("votedFor")) {
                throw refused(vote, "it must hold a term and a vote, found " + properties.stringPropertyNames());
            }
            byte[] members = Files.exists(group) ? Files.readAllBytes(group) : new byte[0];
            return new Content(Long.parseLong(term), voted, groupIndex(members), checksum(members));
        } catch (IllegalArgumentException e) {
            throw refused(vote, e.toString());
        }
    }

    private long groupIndex(byte[] members) throws StorageRefusedException {
        if (members.length == 0) {
            return -1;
        }
        try {
            LogSegmentScan.Entry entry = LogSegmentScan.Entry.read(CodedInputStream.newInstance(members));
            if (entry.kind() == LogSegmentScan.Kind.CONFIGURATION) {
                return entry.index();
            }
            throw refused(group, "it must list the members of the group, found something else");
        } catch (StorageRefusedException e) {
            throw e;
        } catch (IOException e) {
            throw refused(group, e.toString());
        }
    }

    private static int checksum(byte[] bytes) {
        return LogSegmentScan.checksum(bytes, 0, bytes.length);
    }

    private static StorageRefusedException refused(Path file, String why) {
        return new StorageRefusedException(file + " is damaged or an old copy: " + why + ". " + REMEDY);
    }
}
