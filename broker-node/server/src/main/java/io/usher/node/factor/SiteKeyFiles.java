package io.usher.node.factor;

import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The site keys of this broker, a file each, so that keys from another broker or an earlier site can be copied in at
 * any time. Thread-safe; blocks on the disk.
 */
public final class SiteKeyFiles {

    public static final String DIRECTORY = "second-factor-keys";

    /** A site has one, or a few if several brokers made the first one at the same moment. */
    private static final int MAX_KEYS = 64;

    private final Path directory;

    public SiteKeyFiles(Path storage) {
        directory = storage.resolve(DIRECTORY);
    }

    /** Returns the keys in order of id. */
    public synchronized List<SiteKey> all() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<SiteKey> keys = new ArrayList<>();
            for (Path file : files.filter(path -> path.toString().endsWith(".key"))
                    .sorted()
                    .toList()) {
                if (Files.size(file) != SiteKey.BYTES) {
                    throw new IOException(file + " is damaged; delete it, and the broker fetches it from another one");
                }
                keys.add(new SiteKey(Files.readAllBytes(file)));
            }
            return List.copyOf(keys);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the keys in " + directory, e);
        }
    }

    Optional<SiteKey> find(String id) {
        return all().stream().filter(key -> key.id().equals(id)).findFirst();
    }

    synchronized SiteKey firstOrNew() {
        if (all().isEmpty()) {
            add(List.of(SiteKey.create()));
        }
        return all().get(0);
    }

    /** Stores the keys that are new. They are on disk when it returns. */
    public synchronized void add(List<SiteKey> keys) {
        for (SiteKey key : keys) {
            if (find(key.id()).isEmpty()) {
                try {
                    write(key);
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot store a key in " + directory, e);
                }
            }
        }
    }

    private void write(SiteKey key) throws IOException {
        if (all().size() >= MAX_KEYS) {
            throw new IOException("it has " + MAX_KEYS + " keys already");
        }
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        // A temporary file is readable by its owner only.
        Path written = Files.write(Files.createTempFile(directory, "key", ".new"), key.bytes());
        AtomicFile.renameDurably(written, directory.resolve(key.id() + ".key"));
        AtomicFile.sync(directory.resolve(".."));
    }
}
