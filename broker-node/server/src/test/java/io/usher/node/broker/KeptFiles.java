package io.usher.node.broker;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.StateImage;
import io.usher.node.replication.codec.SnapshotReader;
import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** What a site of a released commit left; the README.md beside the files says how they were made. */
public enum KeptFiles {
    RELEASE_513E58F("release-513e58f", 2),
    RELEASE_6E275B98("release-6e275b98", 3),
    RELEASE_6F825482("release-6f825482", 4),
    RELEASE_F76A8454("release-f76a8454", 5),
    RELEASE_E6B79FCB("release-e6b79fcb", 6);

    private final String folder;
    private final int level;

    KeptFiles(String folder, int level) {
        this.folder = folder;
        this.level = level;
    }

    /** The releases that have an access record and backups with keys. */
    public static Stream<KeptFiles> sinceLevel4() {
        return Stream.of(values()).filter(kept -> kept.level >= 4);
    }

    /** The releases that have a site configuration, scheduled backups and credentials. */
    public static Stream<KeptFiles> sinceLevel5() {
        return Stream.of(values()).filter(kept -> kept.level >= 5);
    }

    /** The feature level of the site. */
    public FeatureLevel level() {
        return new FeatureLevel(level);
    }

    /** The state in the backup without keys. */
    public StateImage backup() throws IOException {
        try (InputStream backup = Files.newInputStream(file("site.backup"))) {
            return SnapshotReader.readOfAnySite(backup).image();
        }
    }

    /** The seed of the personal desktop own-001; from level 6. */
    public String seed() throws IOException {
        Properties input = new Properties();
        input.load(new StringReader(Files.readString(file("clone/script-input.txt"))));
        return Objects.requireNonNull(input.getProperty("seed"));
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
