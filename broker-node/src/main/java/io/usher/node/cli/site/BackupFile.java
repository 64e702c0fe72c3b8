package io.usher.node.cli.site;

import io.usher.client.WatchCall;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.Progress;
import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.Backup;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.SaveBackupResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * The file that a backup is written to. It gets its name when all of it is there, on disk, and was read back. It
 * contains permissions and the names of users, so that only its owner can read it, from the first byte on.
 */
final class BackupFile {

    private static final String UNFINISHED = ".part";
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final Path unfinished;
    private final boolean replace;
    private final Backups backups;
    private Optional<Backup> whole = Optional.empty();

    BackupFile(Path file, boolean replace, Backups backups) {
        this.file = file.toAbsolutePath();
        this.unfinished = this.file.resolveSibling(this.file.getFileName() + UNFINISHED);
        this.replace = replace;
        this.backups = backups;
    }

    /** Writes a backup as a broker sends it; begins anew with the next broker where one breaks off. */
    Backup receive(BrokerClient broker, ReadConsistency consistency, Progress progress) {
        requireUsable();
        try {
            // What a run that was killed left behind may be open to others.
            Files.deleteIfExists(unfinished);
            try (FileChannel out = FileChannel.open(
                    unfinished, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), OWNER_ONLY)) {
                broker.follow(new WatchCall<SaveBackupRequest, SaveBackupResponse>(
                        BackupServiceGrpc.getSaveBackupMethod(),
                        anew -> request(out, consistency),
                        0,
                        part -> 0,
                        part -> take(part, out, progress)));
                out.force(true);
            } finally {
                progress.end();
            }
            return finish();
        } catch (IOException | UncheckedIOException e) {
            throw unusable(file, e, "the partial file was deleted; free some space or name another file");
        } finally {
            discard();
        }
    }

    private void requireUsable() {
        if (Files.exists(file) && !replace) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot save the backup",
                    file + " exists",
                    "name another file, or add --replace");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // In place of a device such as /dev/null a file would break the machine.
            throw new CommandFailedException(
                    ExitCode.FAILED, "cannot save the backup", file + " is not a regular file", "name another file");
        }
        if (!Files.isDirectory(file.resolveSibling(""))) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "cannot save the backup",
                    "the directory of " + file + " does not exist",
                    "create it, or name another file");
        }
    }

    private SaveBackupRequest request(FileChannel out, ReadConsistency consistency) {
        whole = Optional.empty();
        try {
            out.truncate(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return SaveBackupRequest.newBuilder().setConsistency(consistency).build();
    }

    private void take(SaveBackupResponse part, FileChannel out, Progress progress) {
        try {
            switch (part.getPartCase()) {
                case STRETCH -> {
                    out.write(part.getStretch().getData().asReadOnlyByteBuffer());
                    progress.tell("saved", out.position());
                }
                case END -> whole = Optional.of(part.getEnd());
                case BEGINNING, PART_NOT_SET -> {
                    // Repeats the content of the end.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Backup finish() throws IOException {
        Backup sent = whole.orElseThrow(() -> new IOException("the broker stopped before the backup was complete"));
        Backup written = backups.inspect(unfinished);
        if (!written.equals(sent)) {
            throw new IOException(
                    "the file has the digest " + written.getDigest() + ", but the broker sent " + sent.getDigest());
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return written;
    }

    private void discard() {
        try {
            Files.deleteIfExists(unfinished);
        } catch (IOException e) {
            throw unusable(unfinished, e, "delete it by hand");
        }
    }

    static CommandFailedException unusable(Path file, Exception cause, String toDo) {
        return new CommandFailedException(ExitCode.FAILED, "cannot use " + file, FileFailureText.of(cause), toDo);
    }
}
