package io.usher.node.cli.session;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.files.AtomicFile;
import io.usher.node.files.RdpFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/** Writes a ticket where only its owner can read it. */
final class TicketFile {
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private TicketFile() {}

    /**
     * Writes or replaces the file.
     *
     * @throws CommandFailedException if it cannot be written; the assignment remains valid
     */
    static void write(Path file, String ticket) {
        write(file, (ticket + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Writes or replaces a file for a Remote Desktop client, which holds a ticket.
     *
     * @throws CommandFailedException if it cannot be written; the assignment remains valid
     */
    static void writeRdp(Path file, String text) {
        write(file, RdpFile.parse(text).bytes());
    }

    private static void write(Path file, byte[] contents) {
        try {
            replace(file.toAbsolutePath(), contents);
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "the session was assigned, but its ticket could not be written to " + file,
                    e.toString(),
                    "specify a writable file and run the command again");
        }
    }

    /** A new file, so that the mode holds from the first byte on, also where a readable file was there before. */
    private static void replace(Path file, byte[] contents) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // A pipe or a device: a file in place of /dev/null would break the machine.
            Files.write(file, contents, StandardOpenOption.WRITE);
            return;
        }
        Path directory = Objects.requireNonNull(file.getParent(), "parent of a file");
        Path fresh = Files.createTempFile(directory, ".ticket", "", OWNER_ONLY);
        try {
            Files.write(fresh, contents);
            AtomicFile.rename(fresh, file);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }
}
