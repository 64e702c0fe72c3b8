package io.usher.node.accessrecord;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the files of the record. Appends are not forced to the disk: after a crash, whatever is newer than the
 * {@link Checkpoint} is cut off, and the broker derives it again when it replays its log. An operation that fails
 * leaves the contents as they were, and can be repeated. For one thread.
 */
final class RecordDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(RecordDirectory.class);

    private final Path root;
    private final LongSupplier room;
    private Contents contents;
    private Contents saved;

    private RecordDirectory(Path root, LongSupplier room, Contents saved) {
        this.root = root;
        this.room = room;
        this.contents = saved;
        this.saved = saved;
    }

    /**
     * Opens or creates the directory, and returns it to its checkpoint. A file that is missing becomes a gap.
     *
     * @param room how many more bytes the record may take on its disk
     */
    static RecordDirectory open(Path root, LongSupplier room) throws IOException {
        create(root);
        Path checkpoint = root.resolve(Checkpoint.NAME);
        if (!Files.exists(checkpoint)) {
            if (!dayFiles(root).isEmpty()) {
                throw Checkpoint.unusable(checkpoint, "is missing");
            }
            Checkpoint.write(checkpoint, Contents.EMPTY);
        }
        RecordDirectory directory = new RecordDirectory(root, room, Checkpoint.read(checkpoint));
        directory.returnToCheckpoint();
        return directory;
    }

    /** The files have names and addresses, so the directory is private. */
    static void create(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            Files.createDirectory(
                    root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    private void returnToCheckpoint() throws IOException {
        deleteUnlisted();
        for (DayFile file : saved.files()) {
            Path path = root.resolve(file.name());
            long size = Files.exists(path) ? Files.size(path) : 0;
            if (size < file.bytes()) {
                LOG.warn("{} of the access record is missing or too short; asking the other brokers for it", path);
                if (size > 0) {
                    Files.move(path, root.resolve(file.name() + ".damaged"), StandardCopyOption.REPLACE_EXISTING);
                }
                contents = contents.losing(file);
            } else if (size > file.bytes()) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    channel.truncate(file.bytes());
                }
            }
        }
        save();
    }

    Contents contents() {
        return contents;
    }

    /** Appends those events of a run that the record does not have yet. */
    void append(Run run) throws IOException {
        Contents next = contents.skippingTo(run.after(), run.afterTime());
        long known = next.revision();
        List<AccessEvent> events = run.events();
        int from = 0;
        while (from < events.size() && events.get(from).position().revision() <= known) {
            from++;
        }
        while (from < events.size()) {
            LocalDate day = DayFile.dayOf(events.get(from).time());
            long first = events.get(from).position().revision();
            DayFile file = next.openFile(day).orElse(new DayFile(day, first, first, 0));
            ByteArrayOutputStream lines = new ByteArrayOutputStream();
            while (from < events.size() && events.get(from).time() <= file.endTime()) {
                Line.write(events.get(from++), lines);
            }
            next = next.with(extend(
                    file, lines.toByteArray(), events.get(from - 1).position().revision()));
        }
        contents = next.reaching(run.last(), run.lastTime());
    }

    /** Fills a part of a gap. Does nothing if the record has no such gap any more. */
    void fill(Excerpt excerpt) throws IOException {
        Optional<Gap> gap = contents.gaps().stream()
                .filter(open -> open.contains(excerpt.first()) && open.contains(excerpt.last()))
                .findFirst();
        if (gap.isEmpty()) {
            return;
        }
        Contents next = contents.closing(gap.get(), excerpt);
        if (!excerpt.lines().isEmpty()) {
            byte[] lines = excerpt.lines().toByteArray();
            DayFile file = LineReader.describe(lines, excerpt.first(), excerpt.last());
            next = next.with(extend(new DayFile(file.day(), file.first(), file.first(), 0), lines, file.last()));
        }
        contents = next;
    }

    private DayFile extend(DayFile file, byte[] lines, long last) throws IOException {
        if (room.getAsLong() < lines.length) {
            throw new IOException("the disk is nearly full, and the rest is kept for the log; free some disk space, or"
                    + " shorten the retention with 'usher site config set security.access-record-retention=DAYS'");
        }
        Path path = root.resolve(file.name());
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(lines);
            while (buffer.hasRemaining()) {
                channel.write(buffer, file.bytes() + buffer.position());
            }
        }
        return new DayFile(file.day(), file.first(), last, file.bytes() + lines.length);
    }

    /** Deletes the days before one. */
    void keepFrom(LocalDate day) throws IOException {
        Contents kept = contents.keepingFrom(day);
        if (!kept.equals(contents)) {
            contents = kept;
            // First, since a full disk has no room for the checkpoint. A crash in between leaves gaps that expire too.
            deleteUnlisted();
            save();
        }
    }

    /** Forces the contents to the disk. */
    void save() throws IOException {
        if (contents.equals(saved)) {
            return;
        }
        Set<DayFile> forced = Set.copyOf(saved.files());
        for (DayFile file : contents.files()) {
            if (!forced.contains(file)) {
                force(file);
            }
        }
        Checkpoint.write(root.resolve(Checkpoint.NAME), contents);
        saved = contents;
    }

    private void force(DayFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(root.resolve(file.name()), StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (NoSuchFileException e) {
            LOG.warn("{} of the access record is missing; asking the other brokers for it", e.getFile());
            contents = contents.losing(file);
        }
    }

    private void deleteUnlisted() throws IOException {
        Set<String> listed = contents.files().stream().map(DayFile::name).collect(Collectors.toSet());
        for (Path path : dayFiles(root)) {
            if (!listed.contains(path.getFileName().toString())) {
                Files.delete(path);
            }
        }
    }

    private static List<Path> dayFiles(Path root) throws IOException {
        try (Stream<Path> all = Files.list(root)) {
            return all.filter(path -> path.toString().endsWith(DayFile.SUFFIX)).toList();
        }
    }
}
