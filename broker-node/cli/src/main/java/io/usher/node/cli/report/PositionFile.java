package io.usher.node.cli.report;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;

/** Remembers between runs how far a stream has come. */
record PositionFile(Path file) {
    private static final Pattern POSITION = Pattern.compile("\\d{1,18}(-\\d{1,9}-\\d{1,9})?");

    private static final int MAX_BYTES = 64;

    /** Returns nothing before the first run. */
    Optional<String> read() {
        try (InputStream in = Files.newInputStream(file)) {
            String position = new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip();
            if (!POSITION.matcher(position).matches()) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "cannot continue from " + file,
                        "it does not hold a position such as 812-3-0",
                        "name another file, or write the position of the last event that you have into it");
            }
            return Optional.of(position);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed("read", e);
        }
    }

    /** Replaces the file atomically. */
    void write(String position) {
        try {
            AtomicFile.replace(file, ".tmp", next -> {
                Files.writeString(next, position + "\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
                AtomicFile.keepAccess(file, next);
            });
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    private CommandFailedException failed(String verb, IOException cause) {
        return new CommandFailedException(
                ExitCode.FAILED,
                "cannot " + verb + " " + file,
                FileFailureText.of(cause),
                "name a file in a directory that you may write to");
    }
}
