package io.usher.node.backup;

import io.usher.node.config.Address;
import io.usher.node.pki.Passphrase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The encrypted part of a backup: the keys and the configuration of one broker's machine.
 *
 * @param broker id of that broker
 * @param listen where its API listens
 * @param advertise where others reach it
 * @param files each directory before what it holds
 */
public record SavedMachine(String broker, Address listen, Address advertise, List<SavedFile> files) {

    public SavedMachine {
        files = List.copyOf(files);
    }

    /**
     * Decrypts it; empty if the passphrase is wrong or the file was modified.
     *
     * @throws IOException when the backup cannot be read or is damaged
     */
    public static Optional<SavedMachine> in(BackupArchive backup, Passphrase passphrase) throws IOException {
        Optional<byte[]> bytes = passphrase.decrypt(backup.encryptedKeys(), backup.stateSha256());
        return bytes.isPresent() ? Optional.of(decode(bytes.get())) : Optional.empty();
    }

    private static SavedMachine decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        String broker = in.readUTF();
        Address listen = Address.parse(in.readUTF());
        Address advertise = Address.parse(in.readUTF());
        List<SavedFile> files = new ArrayList<>();
        while (in.available() > 0) {
            files.add(SavedFile.readFrom(in));
        }
        return new SavedMachine(broker, listen, advertise, files);
    }

    /** Encrypts it for the backup with this state. */
    public byte[] encrypt(BackupArchive state, Passphrase passphrase, int iterations) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeUTF(broker);
        out.writeUTF(listen.toString());
        out.writeUTF(advertise.toString());
        for (SavedFile file : files) {
            file.writeTo(out);
        }
        return passphrase.encrypt(bytes.toByteArray(), state.stateSha256(), iterations);
    }

    /** The name or IP address that the configuration has for its machine. */
    public String host() {
        return (listen.isWildcard() ? advertise : listen).host();
    }

    public List<SavedFile> filesBelow(Path root, Path directory) {
        return files.stream()
                .filter(file -> root.resolve(file.name()).normalize().startsWith(directory.normalize()))
                .toList();
    }
}
