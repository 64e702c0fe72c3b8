package io.usher.node.replication.storage;

import io.usher.node.files.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Writes a file atomically: after a power cut there is the old one or the complete new one. */
public final class DurableFile {

    /** Suffix of an incomplete file. */
    static final String TEMPORARY = ".tmp";

    private static final int BUFFER_BYTES = 256 << 10;

    private DurableFile() {}

    /** Writes the content; the stream need not be closed. */
    @FunctionalInterface
    public interface Content {
        void write(OutputStream out) throws IOException;
    }

    /** Checks the file before it gets its final name. */
    @FunctionalInterface
    interface Check {
        void check(Path written) throws IOException;
    }

    public static void write(Path file, Content content) throws IOException {
        write(file, content, written -> {});
    }

    /** Temporary file, content, sync, check, rename, sync of the directory. */
    static void write(Path file, Content content, Check check) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.WRITE, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING)) {
            OutputStream out = new BufferedOutputStream(new SteppedOutput(channel), BUFFER_BYTES);
            content.write(out);
            out.flush();
            channel.force(true);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
        check.check(temporary);
        AtomicFile.rename(temporary, file);
        AtomicFile.sync(file.resolveSibling("."));
    }

    /** Makes everything below a directory durable, including files of other writers. */
    static void syncTree(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.toList()) {
                AtomicFile.sync(path);
            }
        }
    }
}
