package io.usher.node.command.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.protobuf.ByteString;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.factor.FactorKeyFiles;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.offline.BackupArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a broker's machine that a site needs beside its state. The broker's ticket key is not among them: a
 * restored site has a new one, so that tickets of the old site are refused.
 */
record SiteFiles(MachineFolders folders) {

    private static final int MAX_FILES = 1_000;

    /** Leaves room for the names of the files. */
    private static final int MAX_BYTES = BackupArchive.MAX_KEY_BYTES / 2;

    Path configuration() {
        return folders.etc("usher");
    }

    Path factorKeys() {
        return folders.storage().resolve(FactorKeyFiles.DIRECTORY);
    }

    /** Exists from the first change of a restore to its last, and says which restore that is. */
    Path unfinishedRestore() {
        return configuration().resolve("unfinished-restore");
    }

    List<Path> directories() {
        return List.of(
                folders.certificates(Service.BROKER),
                folders.certificates(Service.GATEWAY),
                factorKeys(),
                configuration());
    }

    List<SavedFile> read() throws IOException {
        List<SavedFile> files = new ArrayList<>();
        long bytes = 0;
        for (Path directory : directories()) {
            for (Path path : list(directory)) {
                // Only root writes to the configuration, and to the parents of these directories.
                boolean isRootsLink = directory.equals(configuration())
                        || (path.equals(directory) && !directory.equals(factorKeys()));
                SavedFile file = isRootsLink
                        ? SavedFile.of(folders.root(), path)
                        : SavedFile.of(folders.root(), path, NOFOLLOW_LINKS);
                files.add(file);
                bytes += file.content().map(ByteString::size).orElse(0);
                if (files.size() > MAX_FILES || bytes > MAX_BYTES) {
                    throw new IOException("a backup holds at most " + MAX_FILES + " files with " + (MAX_BYTES >> 20)
                            + " MiB of keys and configuration, and " + path + " exceeds that");
                }
            }
        }
        return files;
    }

    private List<Path> list(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        if (!directory.equals(configuration())) {
            // A service could otherwise have root put any file into the backup, and get it at the restore.
            new ServiceDirectory(directory).requireNoLinks();
        }
        try (Stream<Path> found = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            return found.filter(this::isNeeded).limit(MAX_FILES + 1L).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** An agent on the same machine is useless without its changes to xrdp, which 'usher host join' makes. */
    private boolean isNeeded(Path file) {
        return !file.toString().endsWith(SavedFile.UNFINISHED)
                && !file.equals(unfinishedRestore())
                && !file.equals(folders.configuration(Service.AGENT));
    }
}
