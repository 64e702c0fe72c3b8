package io.usher.node.replication.storage;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedConsumer;

/** Syncs the directories in which Ratis creates, renames and deletes files, which it never does. Thread-safe. */
public final class LogDirectory implements AutoCloseable {
    private final Path current;
    private final CheckedConsumer<Path, IOException> fsync;

    // Both guarded by this.
    private Set<Path> synced = Set.of();
    private Optional<OpenSegment> open = Optional.empty();

    /** @param pin keeps the inode from being reused: after a truncation, a new segment may have the same name */
    private record OpenSegment(Path path, Object inode, FileChannel pin) {}

    /** @param current the directory of the log; that of the snapshots is beside it */
    LogDirectory(Path current, CheckedConsumer<Path, IOException> fsync) {
        this.current = current;
        this.fsync = fsync;
    }

    /** Makes all names durable: first that of a received snapshot, since it replaces deleted segments. */
    public void sync() throws IOException {
        fsync.accept(current.resolveSibling("."));
        fsync.accept(current);
    }

    /** Syncs if Ratis has begun another segment. For the thread that writes the log, before each flush. */
    public synchronized void syncNewSegments() throws IOException {
        if (open.isPresent()
                && Files.exists(open.get().path())
                && inode(open.get().path()).equals(open.get().inode())) {
            return;
        }
        close();
        Set<Path> segments;
        try (Stream<Path> files = Files.list(current)) {
            segments = files.filter(file -> hasPrefix(file, "log_")).collect(Collectors.toSet());
        }
        // Ratis renames a segment that it has truncated, without syncing the new length.
        for (Path renamed : Sets.difference(segments, synced)) {
            fsync.accept(renamed);
        }
        sync();
        synced = segments;
        Optional<Path> last = segments.stream()
                .filter(file -> hasPrefix(file, "log_inprogress_"))
                .findAny();
        if (last.isPresent()) {
            open = Optional.of(new OpenSegment(last.get(), inode(last.get()), FileChannel.open(last.get())));
        }
    }

    private static boolean hasPrefix(Path file, String prefix) {
        return file.getFileName().toString().startsWith(prefix);
    }

    private static Object inode(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    @Override
    public synchronized void close() throws IOException {
        if (open.isPresent()) {
            open.get().pin().close();
            open = Optional.empty();
        }
    }
}
