package io.usher.node.backup;

import io.usher.core.state.StateImage;
import io.usher.node.files.AtomicFile;
import io.usher.node.replication.codec.SnapshotCodec;
import io.usher.node.replication.codec.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state from before a feature level was raised, which is the only way back. It has no keys, since an upgrade
 * changes none, and so it needs neither a schedule nor a passphrase.
 */
public record UpgradeBackup(BackupDirectory directory) {

    /** Leaves a verified backup, named after the level of its state, or no new file at all. */
    public Path save(StateImage image) throws IOException {
        Path file =
                directory.path().resolve("level-" + image.site().orElseThrow().featureLevel() + ".backup");
        Path partial = directory.partial("upgrade");
        Files.deleteIfExists(partial);
        try {
            directory.write(partial, out -> SnapshotCodec.write(out, directory.site(), image));
            try (InputStream in = new BufferedInputStream(Files.newInputStream(partial))) {
                SnapshotReader.verify(in, directory.site());
            }
            AtomicFile.renameDurably(partial, file);
            return file;
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
