package io.usher.node.replication.storage;

import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the interrupted installation of a snapshot. Ratis moves the old snapshots aside before the new one is in
 * place. A crash in between leaves neither; without the old ones the log that followed them is useless.
 */
final class InterruptedInstallation {

    private static final Logger LOG = LoggerFactory.getLogger(InterruptedInstallation.class);

    private static final String SNAPSHOTS = "sm";
    private static final String ASIDE = SNAPSHOTS + ".tmp";
    /** Where Ratis collects the parts of a snapshot. */
    static final String PARTS = "tmp";

    private InterruptedInstallation() {}

    /**
     * Puts the old snapshots back where no new one replaced them, and deletes other leftovers.
     *
     * @return whether a part of a snapshot had arrived; the members of the group had then arrived too
     */
    static boolean repair(Path group) throws IOException {
        if (!Files.isDirectory(group)) {
            return false;
        }
        List<Path> aside;
        try (Stream<Path> list = Files.list(group)) {
            aside = list.filter(path -> path.getFileName().toString().startsWith(ASIDE))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        Optional<Path> newest = aside.stream().findFirst();
        if (newest.isPresent() && !Files.exists(group.resolve(SNAPSHOTS))) {
            LOG.warn("the installation of a snapshot was interrupted: putting {} back", newest.get());
            Files.move(newest.get(), group.resolve(SNAPSHOTS));
            AtomicFile.sync(group);
        }
        for (Path path : aside) {
            if (Files.exists(path)) {
                deleteTree(path);
            }
        }
        Path half = group.resolve(PARTS);
        if (!Files.isDirectory(half)) {
            return false;
        }
        boolean isBegun;
        try (Stream<Path> parts = Files.list(half)) {
            isBegun = parts.findAny().isPresent();
        }
        deleteTree(half);
        return isBegun;
    }

    static void deleteTree(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
