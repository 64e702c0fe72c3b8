package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root hands a directory to a service, and nothing else. */
class ServiceDirectoryTest {
    private static final String SERVICE = "4711";

    @TempDir
    private Path folder;

    private void give(Path directory) throws IOException {
        UserPrincipalLookupService users = folder.getFileSystem().getUserPrincipalLookupService();
        new ServiceDirectory(directory)
                .giveTo(users.lookupPrincipalByName(SERVICE), users.lookupPrincipalByGroupName(SERVICE));
    }

    @Test
    void givesEverythingInADirectoryOnAnotherDisk() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        Path inner = Files.createDirectories(folder.resolve("disk/inner"));
        Path key = Files.createFile(inner.resolve("client.key"));

        give(Files.createSymbolicLink(folder.resolve("state"), folder.resolve("disk")));

        for (Path file : new Path[] {folder.resolve("disk"), inner, key}) {
            assertThat(Files.getAttribute(file, "unix:uid")).hasToString(SERVICE);
            assertThat(Files.getAttribute(file, "unix:gid")).hasToString(SERVICE);
        }
    }

    @Test
    void refusesALinkAndLeavesItsTarget() throws IOException {
        Path other = Files.createFile(folder.resolve("other"));
        Path inner = Files.createDirectories(folder.resolve("state/inner"));
        Files.createSymbolicLink(inner.resolve("link"), other);

        assertThatThrownBy(() -> give(folder.resolve("state"))).hasMessageContaining("inner/link is a link");
        assertThat(Files.getOwner(other)).isEqualTo(Files.getOwner(folder));
    }

    @Test
    void refusesAHardLink() throws IOException {
        Path state = Files.createDirectory(folder.resolve("state"));
        Files.createLink(state.resolve("link"), Files.createFile(folder.resolve("other")));

        assertThatThrownBy(() -> give(state)).hasMessageContaining("state/link is a link");
    }
}
