package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SynchronousDirectoriesTest {

    private static final Path MEMORY = Path.of("/dev/shm");

    @Test
    void setsTheFlagOnTheStorageAndAllBelow(@TempDir Path root) throws Exception {
        Path below = Files.createDirectories(root.resolve("raft/current"));
        assumeTrue(
                takesFlag(Files.createDirectory(root.resolve("probe"))),
                "unsupported here: the file system has no dirsync flag");

        assertThat(SynchronousDirectories.enable(root, root.resolve("raft"))).isEmpty();

        assertThat(flags(root)).contains("D");
        assertThat(flags(below)).contains("D");
    }

    @Test
    void tellsTheOperatorWhatToDoWhereThereIsNoSuchFlag() throws Exception {
        assumeTrue(Files.isWritable(MEMORY), "unsupported here: there is no file system in memory");
        Path root = Files.createTempDirectory(MEMORY, "usher");
        try {
            assumeTrue(!takesFlag(root), "unsupported here: tmpfs has the dirsync flag, too");

            assertThat(SynchronousDirectories.enable(root, root))
                    .hasValueSatisfying(
                            warning -> assertThat(warning).contains(root.toString(), "power cut", "dirsync"));
        } finally {
            Files.delete(root);
        }
    }

    private static boolean takesFlag(Path directory) throws InterruptedException {
        try {
            return new ProcessBuilder("chattr", "+D", directory.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            // Not installed.
            return false;
        }
    }

    private static String flags(Path directory) throws IOException {
        Process process = new ProcessBuilder("lsattr", "-d", directory.toString()).start();
        String line = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return line.substring(0, line.indexOf(' '));
    }
}
