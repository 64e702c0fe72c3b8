package io.usher.it.history;

import io.usher.node.process.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Preserves the complete log of brokers for the check: creates a hard link to every log segment outside the broker's
 * folder, so that it remains when the broker purges it after a snapshot. The broker is not affected, and does not use
 * the links. Segments on another file system are copied once they are closed, the open ones on request. Thread-safe.
 */
public final class LogKeeper implements Closeable {

    private static final Pattern SEGMENT = Pattern.compile("log_(inprogress_\\d+|\\d+-\\d+)");
    /** Far more often than a segment can be filled and purged. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final List<Path> sources;
    private final Path kept;
    private final ScheduledExecutorService clock = DaemonThreads.timer("log-keeper");

    /**
     * Starts to preserve segments.
     *
     * @param sources folders of brokers; a log may be anywhere below
     * @param kept folder that is created here
     */
    public LogKeeper(List<Path> sources, Path kept) {
        this.sources = List.copyOf(sources);
        this.kept = kept;
        try {
            Files.createDirectories(kept);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep logs in " + kept, e);
        }
        var _ = clock.scheduleWithFixedDelay(this::keep, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Preserves every present segment that is complete or can be linked. */
    public void keep() {
        keep(false);
    }

    /** Also copies the open segments, which a broker drops when it installs a snapshot or loses its disk. */
    public void keepAll() {
        keep(true);
    }

    private synchronized void keep(boolean withOpenOnes) {
        for (Path source : sources) {
            for (Path segment : segmentsBelow(source)) {
                keep(segment, sources.indexOf(source), withOpenOnes);
            }
        }
    }

    private void keep(Path segment, int source, boolean withOpenOnes) {
        try {
            if (Files.getAttribute(segment, "unix:dev").equals(Files.getAttribute(kept, "unix:dev"))) {
                link(segment);
            } else if (withOpenOnes || !String.valueOf(segment.getFileName()).contains("inprogress")) {
                copy(segment, source);
            }
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            // Renamed or purged since the listing: the next round finds it under its new name.
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + segment, e);
        }
    }

    /** After a truncation a segment of the same name may have other entries. */
    private void copy(Path segment, int source) throws IOException {
        Path copy = kept.resolve(
                        source + "-" + Files.getLastModifiedTime(segment).toMillis())
                .resolve(segment.getFileName());
        if (!Files.exists(copy)) {
            Files.createDirectories(copy.getParent());
            Files.copy(segment, copy);
        }
    }

    private void link(Path segment) throws IOException {
        // The name changes when a segment is closed; the file itself stays the same.
        Object file = Files.getAttribute(segment, "unix:ino");
        Path folder = Files.createDirectories(kept.resolve(file.toString()));
        try (var names = Files.list(folder)) {
            if (names.findAny().isEmpty()) {
                Files.createLink(folder.resolve(segment.getFileName()), segment);
            }
        }
    }

    /** Returns all segments that ever existed, for {@link LogReader}. */
    public List<Path> segments() {
        keepAll();
        return segmentsBelow(kept);
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    /** Returns the log segments that are below a folder at this moment; a broker may be writing them. */
    public static List<Path> segmentsBelow(Path folder) {
        List<Path> segments = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return segments;
        }
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (SEGMENT.matcher(String.valueOf(file.getFileName())).matches()) {
                        segments.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) {
                    // Deleted since its folder was listed.
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, IOException e) {
                    // A folder may be moved while it is listed, when a snapshot is installed.
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look below " + folder, e);
        }
        return segments;
    }
}
