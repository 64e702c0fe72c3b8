package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogDirectoryTest {
    @Test
    void syncsOnceForEachNewSegment(@TempDir Path current) throws IOException {
        List<Path> synced = new ArrayList<>();
        try (LogDirectory directory = new LogDirectory(current, synced::add)) {
            Path first = Files.createFile(current.resolve("log_inprogress_0"));
            directory.syncNewSegments();
            directory.syncNewSegments();
            assertThat(synced).containsOnlyOnce(current);

            synced.clear();
            Path closed = Files.move(first, current.resolve("log_0-4"));
            Path second = Files.createFile(current.resolve("log_inprogress_5"));
            directory.syncNewSegments();
            assertThat(synced).containsSubsequence(closed, current);

            synced.clear();
            Files.delete(second);
            Files.createFile(second);
            directory.syncNewSegments();
            assertThat(synced).contains(current).doesNotContain(closed);
        }
    }
}
