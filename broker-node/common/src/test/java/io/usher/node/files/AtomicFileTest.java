package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @Test
    void doesNotWriteThroughALeftoverLink(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path other = Files.writeString(folder.resolve("other"), "other");
        Path leftover = Files.createSymbolicLink(folder.resolve("file.new"), other);

        AtomicFile.replace(file, next -> Files.writeString(next, "new"));

        assertThat(file).hasContent("new");
        assertThat(other).hasContent("other");
        assertThat(leftover).doesNotExist();
    }

    @Test
    void keepsTheOldFileIfTheTemporaryOneHasBecomeALink(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path other = Files.writeString(folder.resolve("other"), "other");

        assertThatIOException()
                .isThrownBy(() -> AtomicFile.replaceDurably(file, next -> Files.createSymbolicLink(next, other)));

        assertThat(file).hasContent("old");
    }
}
