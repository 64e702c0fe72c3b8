package io.usher.node.command.setup;

import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Edits the configuration files of other programs. Their encoding is unknown, so each character of the text stands for
 * one byte of the file.
 */
final class SystemFiles {
    private SystemFiles() {}

    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(file, e);
        }
    }

    /** Text as such a file holds it. */
    static String encode(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The reverse of {@link #encode}. */
    static String decode(String text) {
        return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /**
     * Replaces a file atomically, since users log on meanwhile. A symbolic link stays one.
     *
     * @param model the file whose owner and permissions it gets
     */
    static void write(Path file, String text, Path model) {
        replace(file, text, next -> Files.copy(model, next, StandardCopyOption.COPY_ATTRIBUTES));
    }

    /** The same for a file that all users must be able to read, whatever the umask. */
    static void writePublic(Path file, String text) {
        writeWithMode(file, text, "rw-r--r--");
    }

    /** The same with permissions as {@code ls} shows them. */
    static void writeWithMode(Path file, String text, String mode) {
        replace(
                file,
                text,
                next -> Files.setPosixFilePermissions(Files.createFile(next), PosixFilePermissions.fromString(mode)));
    }

    private static void replace(Path file, String text, AtomicFile.Creator creator) {
        try {
            Path real = Files.exists(file) ? file.toRealPath() : file;
            AtomicFile.replace(real, next -> {
                creator.create(next);
                Files.writeString(
                        next,
                        text,
                        StandardCharsets.ISO_8859_1,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.SYNC);
            });
        } catch (IOException e) {
            throw WrittenConfiguration.failed(file, e);
        }
    }

    static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(file, e);
        }
    }
}
