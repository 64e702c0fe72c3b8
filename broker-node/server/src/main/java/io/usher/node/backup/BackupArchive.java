package io.usher.node.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The two forms of a backup file: a snapshot alone, or a ZIP archive of the snapshot and the encrypted keys. */
public record BackupArchive(Path file) {

    public static final int MAX_KEY_BYTES = 16 << 20;

    private static final String STATE = "state.backup";
    private static final String KEYS = "keys.encrypted";
    private static final byte[] ZIP_SIGNATURE = {'P', 'K', 3, 4};

    /** Writes an archive with the state of this file and these keys. Does not close the stream. */
    public void copyWithKeys(byte[] encryptedKeys, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);
        zip.putNextEntry(new ZipEntry(STATE));
        try (InputStream state = state()) {
            state.transferTo(zip);
        }
        zip.putNextEntry(new ZipEntry(KEYS));
        zip.write(encryptedKeys);
        zip.finish();
        zip.flush();
    }

    public boolean hasKeys() throws IOException {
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
        if (!hasKeys()) {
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
