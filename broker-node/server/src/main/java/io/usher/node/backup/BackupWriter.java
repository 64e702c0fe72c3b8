package io.usher.node.backup;

import io.usher.core.state.StateImage;
import io.usher.node.accessrecord.RecordCopy;
import io.usher.node.pki.Passphrase;
import io.usher.node.replication.codec.FormatException;
import io.usher.node.replication.codec.SnapshotCodec;
import io.usher.node.replication.codec.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and verifies the backups of one broker. Not thread-safe. */
public final class BackupWriter {

    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);

    /** The access record takes at most one such part of the free space, so it shrinks before it fills a disk. */
    private static final int PARTS_OF_ROOM = 4;

    private final BackupDirectory directory;
    private final RecordCopy record;
    private final Optional<BrokerMachine> machine;
    private final int iterations;

    /** What the latest verification was about, since deriving a key takes a second. */
    private List<Object> verified = List.of();

    /**
     * Writes nothing yet.
     *
     * @param machine empty if backups cannot have the keys
     * @param iterations of the derivation of a key from the passphrase
     */
    public BackupWriter(BackupDirectory directory, RecordCopy record, Optional<BrokerMachine> machine, int iterations) {
        this.directory = directory;
        this.record = record;
        this.machine = machine;
        this.iterations = iterations;
    }

    BackupDirectory directory() {
        return directory;
    }

    BackupState.Keys keysWith(boolean hasPassphrase) {
        if (machine.isEmpty()) {
            return BackupState.Keys.MANUALLY_CONFIGURED;
        }
        return hasPassphrase ? BackupState.Keys.INCLUDED : BackupState.Keys.NO_PASSPHRASE;
    }

    List<String> omitted() throws IOException {
        return machine.isPresent() ? machine.get().files().omittedByBroker() : List.of();
    }

    /** Leaves a verified backup, or no file at all. */
    Path write(StateImage image, Optional<String> passphrase, Instant time, boolean isExtra) throws IOException {
        // Read after the state, which may need a key that has just been created.
        Optional<SavedMachine> keys = keys(passphrase);
        Optional<Passphrase> secret = passphrase.map(Passphrase::new);
        BackupArchive state = new BackupArchive(directory.partial("state"));
        Path whole = directory.partial("archive");
        discard(state.file(), whole);
        try {
            directory.write(state.file(), out -> SnapshotCodec.write(out, directory.site(), image));
            Optional<byte[]> encrypted = keys.isPresent()
                    ? Optional.of(keys.get().encrypt(state, secret.orElseThrow(), iterations))
                    : Optional.empty();
            directory.write(whole, out -> state.copyWith(encrypted, record, directory.room() / PARTS_OF_ROOM, out));
            if (!verify(whole, secret, keys)) {
                throw new IOException("the file differs from what was written; check the disk of " + directory.path());
            }
            Path file = directory.publish(whole, time, isExtra);
            verified = List.of(file, passphrase, keys);
            return file;
        } finally {
            discard(state.file(), whole);
        }
    }

    private static void discard(Path state, Path whole) throws IOException {
        Files.deleteIfExists(state);
        Files.deleteIfExists(whole);
    }

    /** Whether a backup is intact, opens with this passphrase, and has the machine's present keys and files. */
    boolean isCurrent(Path file, Optional<String> passphrase) throws IOException {
        Optional<SavedMachine> keys = keys(passphrase);
        List<Object> wanted = List.of(file, passphrase, keys);
        try {
            if (!verified.equals(wanted) && verify(file, passphrase.map(Passphrase::new), keys)) {
                verified = wanted;
            }
        } catch (IOException | FormatException e) {
            LOG.warn("the backup {} cannot be used, so another one is taken: {}", file, e.toString());
        }
        return verified.equals(wanted);
    }

    private Optional<SavedMachine> keys(Optional<String> passphrase) throws IOException {
        return machine.isPresent() && passphrase.isPresent()
                ? Optional.of(machine.get().read())
                : Optional.empty();
    }

    /** Does not decode the rows: a second copy of the state could exhaust the heap of all brokers at the same time. */
    private boolean verify(Path file, Optional<Passphrase> passphrase, Optional<SavedMachine> keys) throws IOException {
        BackupArchive archive = new BackupArchive(file);
        try (InputStream in = new BufferedInputStream(archive.state())) {
            SnapshotReader.verify(in, directory.site());
        }
        archive.verifyRecord();
        return keys.isEmpty()
                || (archive.hasKeys()
                        && SavedMachine.in(archive, passphrase.orElseThrow()).equals(keys));
    }
}
