package io.usher.node.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary file for the output of a {@link ChildProcess}, readable only by its owner. Not a pipe: a process that the
 * program leaves running may hold one forever, and would end when it writes to one that is not read.
 */
public record OutputFile(Path path) implements Closeable {

    public static OutputFile create() throws IOException {
        return new OutputFile(Files.createTempFile("usher-", ".printed").toRealPath());
    }

    public Redirect redirect() {
        return Redirect.to(path.toFile());
    }

    public long size() throws IOException {
        return Files.size(path);
    }

    public byte[] bytes(int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(maxBytes);
        }
    }

    public String text(int maxBytes) throws IOException {
        return new String(bytes(maxBytes), StandardCharsets.UTF_8);
    }

    /** The text without control characters, for a log. */
    public String singleLine(int maxBytes) throws IOException {
        return text(maxBytes).replaceAll("\\p{Cntrl}+", " ").strip();
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
