package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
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

    /** Only root can give the file to another user and group. */
    @Test
    void aReplacedKeyKeepsItsOwnerGroupAndMode(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "old");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
        if (Files.getOwner(key).getName().equals("root")) {
            Files.setAttribute(key, "unix:uid", 4_711);
            Files.setAttribute(key, "unix:gid", 4_712);
        }
        Map<String, Object> before = Files.readAttributes(key, "unix:uid,gid,mode");

        PemFiles.replaceSecret(key, "new");

        assertThat(key).hasContent("new");
        assertThat(Files.readAttributes(key, "unix:uid,gid,mode")).isEqualTo(before);
    }
}
