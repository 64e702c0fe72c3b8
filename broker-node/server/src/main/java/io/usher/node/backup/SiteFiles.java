package io.usher.node.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.protobuf.ByteString;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.files.ServiceDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a broker's machine that a site needs beside its state. The broker's ticket key is not among them: a
 * restored site has a new one, so that tickets of the old site are refused.
 *
 * @param root of the machine; another folder in tests
 */
public record SiteFiles(Path root) {

    private static final int MAX_FILES = 1_000;

    /** Leaves room for the names of the files. */
    private static final int MAX_BYTES = BackupArchive.MAX_KEY_BYTES / 2;

    private static final String STORAGE = "var/lib/usher";

    /** Returns the files of a broker with these directories; empty unless they are where a restore puts them. */
    public static Optional<SiteFiles> around(Path storage, Path certificates) {
        SiteFiles files = new SiteFiles(storage.resolve("../../..").normalize());
        boolean isStandard = storage.endsWith(STORAGE)
                && certificates.normalize().equals(files.brokerKeys())
                && Files.exists(files.configuration().resolve("broker.yaml"));
        return isStandard ? Optional.of(files) : Optional.empty();
    }

    public Path configuration() {
        return root.resolve("etc/usher");
    }

    public Path factorKeys() {
        return root.resolve(STORAGE).resolve(SiteKeyFiles.DIRECTORY);
    }

    Path brokerKeys() {
        return root.resolve("var/lib/usher-tls");
    }

    /** Exists from the first change of a restore to its last, and says which restore that is. */
    public Path unfinishedRestore() {
        return configuration().resolve("unfinished-restore");
    }

    public List<Path> directories() {
        return List.of(brokerKeys(), root.resolve("var/lib/usher-gateway"), factorKeys(), configuration());
    }

    /** Reads all of them, which only root can. */
    public List<SavedFile> read() throws IOException {
        return read(directories(), file -> true);
    }

    /** Leaves out the gateway's directory, and what the broker's user cannot read of the configuration. */
    List<SavedFile> readAsBroker() throws IOException {
        return read(
                List.of(brokerKeys(), factorKeys(), configuration()),
                file -> !file.startsWith(configuration()) || isReadable(file));
    }

    private static boolean isReadable(Path file) {
        return Files.isReadable(file) && (!Files.isDirectory(file) || Files.isExecutable(file));
    }

    /** Returns the files that the gateway is configured with, but that {@link #readAsBroker} leaves out. */
    List<String> omittedByBroker() throws IOException {
        Path gateway = configuration().resolve("gateway.yaml");
        if (!Files.isReadable(gateway)) {
            return Files.exists(gateway) ? List.of(gateway.toString()) : List.of();
        }
        // A broker has no parser for the gateway's options.
        String text = new String(Files.readAllBytes(gateway), StandardCharsets.UTF_8).replaceAll("#.*", "");
        return Pattern.compile(Pattern.quote(configuration() + "/") + "[\\w./@+-]+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(file -> !isReadable(Path.of(file)))
                .distinct()
                .toList();
    }

    private List<SavedFile> read(List<Path> directories, Predicate<Path> isWanted) throws IOException {
        List<SavedFile> files = new ArrayList<>();
        long bytes = 0;
        for (Path directory : directories) {
            for (Path path : list(directory, isWanted.and(this::isNeeded))) {
                // Only root writes to the configuration, and to the parents of these directories.
                boolean isRootsLink = directory.equals(configuration())
                        || (path.equals(directory) && !directory.equals(factorKeys()));
                SavedFile file = isRootsLink ? SavedFile.of(root, path) : SavedFile.of(root, path, NOFOLLOW_LINKS);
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

    private List<Path> list(Path directory, Predicate<Path> isWanted) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        if (!directory.equals(configuration())) {
            // A service could otherwise have root put any file into the backup, and get it at the restore.
            new ServiceDirectory(directory).requireNoLinks();
        }
        // Files.walk would fail at a directory that it cannot open, even an unwanted one.
        List<Path> found = new ArrayList<>(List.of(directory));
        for (int next = 0; next < found.size() && found.size() <= MAX_FILES; next++) {
            if (Files.isDirectory(found.get(next))) {
                try (Stream<Path> entries = Files.list(found.get(next))) {
                    entries.filter(isWanted).limit(MAX_FILES).forEach(found::add);
                } catch (UncheckedIOException e) {
                    throw e.getCause();
                }
            }
        }
        return found.stream().sorted().toList();
    }

    /** An agent on the same machine is useless without its changes to xrdp, which 'usher host join' makes. */
    public boolean isNeeded(Path file) {
        return !file.toString().endsWith(SavedFile.UNFINISHED)
                && !file.equals(unfinishedRestore())
                && !file.equals(configuration().resolve("agent.yaml"));
    }
}
