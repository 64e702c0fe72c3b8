package io.usher.node.broker;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** What a site of a released commit left; the README.md beside the files says how they were made. */
public enum KeptFiles {
    RELEASE_513E58F("release-513e58f"),
    RELEASE_6E275B98("release-6e275b98");

    private final String folder;

    KeptFiles(String folder) {
        this.folder = folder;
    }

    /** One of the files. */
    public Path file(String name) {
        return SourceTree.resolve("broker-node/server/src/test/resources/io/usher/node")
                .resolve(folder)
                .resolve(name);
    }

    /** What the release answered. */
    public JsonElement json(String name) throws IOException {
        return JsonParser.parseString(Files.readString(file(name)));
    }

    /** Lays the storage directory of broker b1 out. */
    public void unpackStore(Path directory) throws IOException {
        try (InputStream file = Files.newInputStream(file("store.zip"));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.getParent());
                    Files.copy(zip, target);
                    // There is a key among them.
                    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
    }
}
