package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketDirectoryTest {

    @Test
    void isPrivateAndInTheRuntimeDirectory(@TempDir Path run) throws IOException {
        Path directory = SocketDirectory.create(Map.of("RUNTIME_DIRECTORY", run.resolve("gone") + ":" + run));

        assertThat(directory).hasParent(run);
        assertThat(Files.getPosixFilePermissions(directory)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void theServiceHasARuntimeDirectory() throws IOException {
        assertThat(Files.readAllLines(Path.of("../src/main/package/systemd/usher-gateway.service")))
                .contains("RuntimeDirectory=usher-gateway");
    }
}
