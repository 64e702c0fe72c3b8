package io.usher.node.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What purging the package runs, with commands that only tell how they were called. */
class PurgeTest {

    @TempDir
    private Path commands;

    private void command(String name, String last) throws IOException {
        Path file = Files.writeString(commands.resolve(name), "#!/bin/sh\necho \"" + name + " $*\"\n" + last + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** A folder at which a disk is mounted can be emptied and not removed. */
    @Test
    void goesOnWhenTheDataHasADiskOfItsOwn() throws Exception {
        command("rm", "[ \"$1\" != -rf ]");
        command("deluser", "");
        command("systemctl", "");
        ProcessBuilder purge = new ProcessBuilder("/bin/sh", "src/main/package/deb/postrm", "purge");
        purge.environment().put("PATH", commands.toString());

        Process process = purge.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
        assertThat(said)
                .contains("rm -rf /etc/usher /var/lib/usher ", "\nwarning: the directories above were not removed")
                .contains("deluser --quiet --system usher\n", "deluser --quiet --system usher-gateway\n");
    }
}
