package io.usher.node.replication.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps a broker whose state differs from that of its site from starting again: after each reboot it would serve that
 * state for some seconds, and might be elected. A recovery of the site moves the mark away with the old log.
 */
final class DivergenceMark {

    private static final String FILE = "diverged";

    private DivergenceMark() {}

    static void write(Path root, String why) throws IOException {
        DurableFile.write(root.resolve(FILE), out -> out.write((why + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    static void requireNone(Path root) throws IOException {
        Path file = root.resolve(FILE);
        if (Files.exists(file)) {
            String why = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
            throw new StorageRefusedException("this broker has stopped for good, as " + file + " records: " + why);
        }
    }
}
