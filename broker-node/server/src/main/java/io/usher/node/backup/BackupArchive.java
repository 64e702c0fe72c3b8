package io.usher.node.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.usher.node.accessrecord.RecordCopy;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The two forms of a backup file: a snapshot alone, or a ZIP archive of the snapshot, the encrypted keys if there was a
 * passphrase, and the access record.
 */
public record BackupArchive(Path file) {

    public static final int MAX_KEY_BYTES = 16 << 20;

    private static final String STATE = "state.backup";
    private static final String KEYS = "keys.encrypted";
    private static final byte[] ZIP_SIGNATURE = {'P', 'K', 3, 4};

    /**
     * Writes an archive with the state of this file. Does not close the stream.
     *
     * @param recordBytes how much of the access record it may take, before compression
     */
    public void copyWith(Optional<byte[]> encryptedKeys, RecordCopy record, long recordBytes, OutputStream out)
            throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);
        zip.putNextEntry(new ZipEntry(STATE));
        try (InputStream state = state()) {
            state.transferTo(zip);
        }
        if (encryptedKeys.isPresent()) {
            zip.putNextEntry(new ZipEntry(KEYS));
            zip.write(encryptedKeys.get());
        }
        record.addTo(zip, recordBytes);
        zip.finish();
        zip.flush();
    }

    public boolean hasKeys() throws IOException {
        if (!isArchive()) {
            return false;
        }
        try (ZipFile zip = open()) {
            return zip.getEntry(KEYS) != null;
        }
    }

    /** Reads the access record, if there is one, and fails if it is damaged. */
    public void verifyRecord() throws IOException {
        if (isArchive()) {
            try (ZipFile zip = open()) {
                RecordCopy.verify(zip);
            } catch (ZipException | EOFException e) {
                throw new IOException("the access record in " + file + " is damaged: " + e.getMessage(), e);
            }
        }
    }

    /** Puts the access record, if there is one, into a storage directory that no broker has used yet. */
    public void restoreRecord(Path storage) throws IOException {
        if (isArchive()) {
            try (ZipFile zip = open()) {
                recordIn(storage).restoreFrom(zip);
            }
        }
    }

    /** Returns the access record of the broker with this storage directory. */
    public static RecordCopy recordIn(Path storage) {
        return new RecordCopy(storage.resolve(StorageDirectory.ACCESS_RECORD));
    }

    boolean isArchive() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(ZIP_SIGNATURE.length), ZIP_SIGNATURE);
        }
    }

    /** Returns the keys after comparing their checksum, so that damage is not taken for a wrong passphrase. */
    public byte[] encryptedKeys() throws IOException {
        try (ZipFile zip = open()) {
            ZipEntry entry = entry(zip, KEYS);
            byte[] keys = zip.getInputStream(entry).readNBytes(MAX_KEY_BYTES);
            if (Hashing.crc32().hashBytes(keys).padToLong() != entry.getCrc()) {
                throw new ZipException("wrong checksum");
            }
            return keys;
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
    }

    /** Returns SHA-256 of the snapshot. The keys are encrypted with it as context, which authenticates the state. */
    public byte[] stateSha256() throws IOException {
        try (HashingInputStream state = new HashingInputStream(Hashing.sha256(), state())) {
            state.transferTo(OutputStream.nullOutputStream());
            return state.hash().asBytes();
        }
    }

    /** Opens the snapshot. */
    public InputStream state() throws IOException {
        if (!isArchive()) {
            return Files.newInputStream(file);
        }
        ZipFile zip = open();
        try {
            return new FilterInputStream(zip.getInputStream(entry(zip, STATE))) {
                @Override
                public void close() throws IOException {
                    zip.close();
                }
            };
        } catch (IOException e) {
            zip.close();
            throw e;
        }
    }

    private ZipFile open() throws IOException {
        try {
            return new ZipFile(file.toFile());
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
    }

    private ZipEntry entry(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException(file + " is not a valid backup: the archive has no " + name);
        }
        return entry;
    }

    /** Returns the error for an archive that cannot be read to its end. */
    public IOException damaged(IOException cause) {
        return new IOException(file + " is not a valid backup: it is truncated or damaged", cause);
    }
}
