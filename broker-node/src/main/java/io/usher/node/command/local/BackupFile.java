package io.usher.node.command.local;

import io.usher.client.WatchCall;
import io.usher.node.accessrecord.RecordCopy;
import io.usher.node.backup.BackupArchive;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Progress;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.command.backup.LocalKeys;
import io.usher.node.files.AtomicFile;
import io.usher.proto.v1.Backup;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.SaveBackupResponse;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * The file that a backup is written to. It is renamed into place once it is complete, synced and verified. It contains
 * roles and user names, so it is created readable by its owner only.
 */
final class BackupFile {

    private static final String UNFINISHED = ".part";
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final Path unfinished;
    private final Path unfinishedWithKeys;
    private final boolean replace;
    private final Backups backups;
    private final Optional<LocalKeys> keys;
    private Optional<Backup> whole = Optional.empty();

    BackupFile(Path file, boolean replace, Backups backups, Optional<LocalKeys> keys) {
        this.file = file.toAbsolutePath();
        this.unfinished = this.file.resolveSibling(this.file.getFileName() + UNFINISHED);
        this.unfinishedWithKeys = this.file.resolveSibling(this.file.getFileName() + ".keys" + UNFINISHED);
        this.keys = keys;
        this.replace = replace;
        this.backups = backups;
    }

    /** Writes a backup as a broker sends it; starts over with the next broker if the stream breaks. */
    Backup receive(BrokerClient broker, ReadConsistency consistency, Progress progress) {
        requireUsable();
        try {
            try (FileChannel out = create(unfinished)) {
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
            throw CommandFailedException.unusableFile(
                    file, e, "the partial file was deleted; free some space or specify another file");
        } finally {
            discard();
        }
    }

    private static FileChannel create(Path file) throws IOException {
        // What a run that was killed left behind may be open to others.
        Files.deleteIfExists(file);
        return FileChannel.open(file, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), OWNER_ONLY);
    }

    private void requireUsable() {
        if (Files.exists(file) && !replace) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot save the backup",
                    file + " exists",
                    "specify another file, or add --replace");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // In place of a device such as /dev/null a file would break the machine.
            throw new CommandFailedException(
                    ExitCode.FAILED, "cannot save the backup", file + " is not a regular file", "specify another file");
        }
        if (!Files.isDirectory(file.resolveSibling(""))) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "cannot save the backup",
                    "the directory of " + file + " does not exist",
                    "create it, or specify another file");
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
        Path complete = keys.isPresent() ? addKeys(keys.get(), written.getSiteId()) : unfinished;
        AtomicFile.rename(complete, file);
        return written.toBuilder().setBytes(Files.size(file)).build();
    }

    private Path addKeys(LocalKeys local, String site) throws IOException {
        BackupArchive state = new BackupArchive(unfinished);
        byte[] encrypted = local.encryptFor(state, site);
        try (FileChannel out = create(unfinishedWithKeys)) {
            state.copyWith(
                    Optional.of(encrypted),
                    local.record(),
                    RecordCopy.MAX_BYTES,
                    new BufferedOutputStream(Channels.newOutputStream(out)));
            out.force(true);
        }
        BackupArchive written = new BackupArchive(unfinishedWithKeys);
        if (!Arrays.equals(written.encryptedKeys(), encrypted)
                || !Arrays.equals(written.stateSha256(), state.stateSha256())) {
            throw new IOException("the file differs from what was written to it");
        }
        written.verifyRecord();
        return unfinishedWithKeys;
    }

    private void discard() {
        try {
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(unfinishedWithKeys);
        } catch (IOException e) {
            throw CommandFailedException.unusableFile(unfinished, e, "delete it by hand");
        }
    }
}
