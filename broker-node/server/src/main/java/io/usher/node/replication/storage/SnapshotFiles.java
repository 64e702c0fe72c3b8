package io.usher.node.replication.storage;

import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.node.files.AtomicFile;
import io.usher.node.replication.codec.FormatException;
import io.usher.node.replication.codec.SnapshotCodec;
import io.usher.node.replication.codec.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The snapshots in a directory. A file with a final name is complete and was verified once. */
public final class SnapshotFiles {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);

    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");
    private static final String DAMAGED = ".damaged";
    private static final int BUFFER_BYTES = 256 << 10;

    private final Path directory;
    private final SiteId site;

    public SnapshotFiles(Path directory, SiteId site) {
        this.directory = directory;
        this.site = site;
    }

    /**
     * A snapshot on disk.
     *
     * @param term of the last entry that it reflects
     * @param index of that entry
     */
    public record SnapshotFile(long term, long index, Path path) {}

    /** Writes a snapshot, verifies it, and then gives it its final name. */
    public SnapshotFile write(long term, long index, StateImage image) throws IOException {
        return write(term, index, out -> SnapshotCodec.write(out, site, image));
    }

    /** The same at a reduced speed, so that the broker can serve its clients meanwhile. */
    public SnapshotFile writeUnhurried(long term, long index, StateImage image) throws IOException {
        return write(term, index, out -> SnapshotCodec.write(new ThrottledOutput(out), site, image));
    }

    private SnapshotFile write(long term, long index, DurableFile.Content content) throws IOException {
        Path file = directory.resolve("snapshot." + term + "_" + index);
        DurableFile.write(file, content, this::verify);
        return new SnapshotFile(term, index, file);
    }

    private void verify(Path file) throws IOException {
        try (InputStream in = open(file)) {
            SnapshotReader.verify(in, site);
        } catch (FormatException e) {
            throw new IOException("the snapshot " + file + " failed verification after writing: " + e.getMessage(), e);
        }
    }

    /** Newest first. */
    public List<SnapshotFile> list() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> list = Files.list(directory)) {
            return list.flatMap(path -> parse(path).stream())
                    .sorted(Comparator.comparingLong(SnapshotFile::index).reversed())
                    .toList();
        }
    }

    private static Optional<SnapshotFile> parse(Path path) {
        Matcher matcher = NAME.matcher(path.getFileName().toString());
        return matcher.matches()
                ? Optional.of(
                        new SnapshotFile(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)), path))
                : Optional.empty();
    }

    /** Reads a snapshot; throws {@link FormatException} when it is damaged. */
    public StateImage read(SnapshotFile snapshot) throws IOException {
        try (InputStream in = open(snapshot.path())) {
            return SnapshotReader.read(in, site);
        }
    }

    private static InputStream open(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    }

    /** Renames a damaged snapshot, and keeps it for an analysis. */
    public void setAside(SnapshotFile snapshot) throws IOException {
        Path aside = snapshot.path().resolveSibling(snapshot.path().getFileName() + DAMAGED);
        Files.move(snapshot.path(), aside);
        AtomicFile.sync(directory);
        LOG.error("snapshot {} is damaged and was renamed to {}", snapshot.path(), aside);
    }

    /**
     * Restores the names of snapshots that were set aside and are sound. Before it ends, an older release treats a
     * snapshot of a newer format as damaged, and without any snapshot the log could not be used.
     */
    void takeBack() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> aside;
        try (Stream<Path> list = Files.list(directory)) {
            aside = list.filter(path -> path.toString().endsWith(DAMAGED)).toList();
        }
        for (Path file : aside) {
            String name = file.getFileName().toString();
            Path plain = file.resolveSibling(name.substring(0, name.length() - DAMAGED.length()));
            if (parse(plain).isPresent() && !Files.exists(plain) && isWhole(file)) {
                Files.move(file, plain);
                AtomicFile.sync(directory);
                LOG.warn("snapshot {} had been set aside as damaged; it is valid and was renamed back", plain);
            }
        }
    }

    /** A file that cannot be read may stay where it is, since it may not be needed. */
    private boolean isWhole(Path file) {
        try (InputStream in = open(file)) {
            SnapshotReader.verify(in, site);
            return true;
        } catch (IOException | FormatException e) {
            LOG.debug("{} remains set aside", file, e);
            return false;
        }
    }

    /** Deletes the remains of interrupted writes. */
    public void deleteUnfinished() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> list = Files.list(directory)) {
            for (Path path : list.filter(path -> path.toString().endsWith(DurableFile.TEMPORARY))
                    .toList()) {
                Files.deleteIfExists(path);
            }
        }
    }

    /** Whether the newest one came from the primary, rather than from this broker. */
    boolean isNewestReceived() throws IOException {
        Optional<SnapshotFile> newest = list().stream().findFirst();
        return newest.isPresent() && Files.exists(digest(newest.get()));
    }

    /** Ratis writes a digest file beside a snapshot that it installed. */
    private static Path digest(SnapshotFile snapshot) {
        return snapshot.path().resolveSibling(snapshot.path().getFileName() + ".md5");
    }

    /** Deletes all but the newest ones. */
    public void prune(int retained) throws IOException {
        List<SnapshotFile> all = list();
        for (SnapshotFile old : all.subList(Math.min(retained, all.size()), all.size())) {
            LOG.info("deleting old snapshot {}", old.path());
            Files.deleteIfExists(old.path());
            Files.deleteIfExists(digest(old));
        }
    }
}
