package io.usher.node.backup;

import io.usher.core.state.StateImage;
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

    private final BackupDirectory directory;
    private final Optional<BrokerMachine> machine;
    private final int iterations;

    /** What the latest verification was about, since deriving a key takes a second. */
    private List<Object> verified = List.of();

    /**
     * Writes nothing yet.
     *
     * @param machine empty if backups can have only the state
     * @param iterations of the derivation of a key from the passphrase
     */
    public BackupWriter(BackupDirectory directory, Optional<BrokerMachine> machine, int iterations) {
        this.directory = directory;
        this.machine = machine;
        this.iterations = iterations;
    }

    BackupDirectory directory() {
        return directory;
    }

    boolean includesKeys() {
        return machine.isPresent();
    }

    List<String> omitted() throws IOException {
        return machine.isPresent() ? machine.get().files().omittedByBroker() : List.of();
    }

    /** Leaves a verified backup, or no file at all. */
    Path write(StateImage image, String passphrase, Instant time, boolean isExtra) throws IOException {
        // Read after the state, which may need a key that has just been created.
        Optional<SavedMachine> keys = keys();
        Passphrase secret = new Passphrase(passphrase);
        BackupArchive state = new BackupArchive(directory.partial("state"));
        Path whole = keys.isPresent() ? directory.partial("archive") : state.file();
        discard(state.file(), whole);
        try {
            directory.write(state.file(), out -> SnapshotCodec.write(out, directory.site(), image));
            if (keys.isPresent()) {
                byte[] encrypted = keys.get().encrypt(state, secret, iterations);
                directory.write(whole, out -> state.copyWithKeys(encrypted, out));
            }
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
    boolean isCurrent(Path file, String passphrase) throws IOException {
        Optional<SavedMachine> keys = keys();
        List<Object> wanted = List.of(file, passphrase, keys);
        try {
            if (!verified.equals(wanted) && verify(file, new Passphrase(passphrase), keys)) {
                verified = wanted;
            }
        } catch (IOException | FormatException e) {
            LOG.warn("the backup {} cannot be used, so another one is taken: {}", file, e.toString());
        }
        return verified.equals(wanted);
    }

    private Optional<SavedMachine> keys() throws IOException {
        return machine.isPresent() ? Optional.of(machine.get().read()) : Optional.empty();
    }

    /** Does not decode the rows: a second copy of the state could exhaust the heap of all brokers at the same time. */
    private boolean verify(Path file, Passphrase passphrase, Optional<SavedMachine> keys) throws IOException {
        BackupArchive archive = new BackupArchive(file);
        try (InputStream in = new BufferedInputStream(archive.state())) {
            SnapshotReader.verify(in, directory.site());
        }
        return keys.isEmpty() || SavedMachine.in(archive, passphrase).equals(keys);
    }
}
