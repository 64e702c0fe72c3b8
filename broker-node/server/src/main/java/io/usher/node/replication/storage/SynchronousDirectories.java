package io.usher.node.replication.storage;

import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the flag that makes every change of a directory durable before the call returns. Ratis renames the file of its
 * vote and its log segments without syncing the directory, so without the flag a power cut can undo a vote: two
 * primaries in one term, and acknowledged commands lost.
 */
final class SynchronousDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(SynchronousDirectories.class);

    private static final long COMMAND_SECONDS = 5;

    /** Mount options with the same effect for a whole file system. */
    private static final Set<String> SYNCHRONOUS = Set.of("dirsync", "sync");

    private SynchronousDirectories() {}

    /**
     * Sets the flag on a directory and on one in it with those below; new ones inherit it. Other directories, such as
     * the lost+found of a disk, may be closed to this process.
     *
     * @param root no symbolic link, since a link takes no flag
     * @return a warning for the operator when the flag could not be set
     */
    static Optional<String> enable(Path root, Path filled) throws IOException {
        List<String> directories;
        try (Stream<Path> tree = Files.walk(filled)) {
            directories = Stream.concat(Stream.of(root), tree.filter(Files::isDirectory))
                    .map(Path::toString)
                    .toList();
        }
        run(List.of("chattr", "+D", "--"), directories);
        String flags = run(List.of("lsattr", "-d", "--"), directories);
        boolean all = flags.lines().filter(SynchronousDirectories::hasFlag).count() == directories.size();
        return all || isMountedSo(root) ? Optional.empty() : Optional.of(warning(root));
    }

    private static boolean isMountedSo(Path root) throws IOException {
        String options =
                run(List.of("findmnt", "--noheadings", "--output", "OPTIONS", "--target"), List.of(root.toString()));
        return Stream.of(options.strip().split(",")).anyMatch(option -> SYNCHRONOUS.contains(option));
    }

    private static boolean hasFlag(String line) {
        int blank = line.indexOf(' ');
        return blank > 0 && line.substring(0, blank).indexOf('D') >= 0;
    }

    private static String warning(Path root) {
        return "directory entries below " + root + " may be lost in a power cut: the file system does not support the"
                + " synchronous-directory flag (chattr +D). Mount it with 'dirsync', or put the storage on ext4";
    }

    /** Output of the command; empty when it failed, which the check of the flags then finds. */
    private static String run(List<String> command, List<String> directories) throws IOException {
        List<String> line = new ArrayList<>(command);
        line.addAll(directories);
        Process process;
        try {
            process = new ProcessBuilder(line).redirectErrorStream(true).start();
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", command.get(0), ProgramErrors.message(e));
            return "";
        }
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return "";
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + command.get(0) + " ran", e);
        }
    }
}
