package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of a clone's first boot, with its paths moved into a folder, and stubs for what changes a machine. */
class FirstBootTest {

    @TempDir
    private Path root;

    private SampleMachine machine;
    private Path hook;

    @BeforeEach
    void install() throws IOException {
        machine = new SampleMachine(root);
        for (String program :
                List.of("ssh-keygen", "make-ssl-cert", "xrdp-keygen", "chown", "systemd-creds", "usher")) {
            machine.program(program, "#!/bin/sh\ncat >/dev/null\n");
        }
        machine.program("hostname", "#!/bin/sh\necho lab-001\n");
        machine.program(
                "first-boot",
                Files.readString(Path.of("src/main/dist/lib/first-boot"))
                        .replace("/etc/", root + "/etc/")
                        .replace("/sys/", root + "/sys/"));
        machine.file("etc/xrdp/xrdp.ini", "[Globals]\ncertificate=\nkey_file=" + root.resolve("etc/own.key") + "\n");
        machine.file("etc/usher/sealed", "");
        machine.file("etc/usher/seed", "lab-001 usher_token\n");
        hook = machine.file("etc/usher/first-boot.d/domain", "#!/bin/sh\ntouch " + root.resolve("joined") + "\n");
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void boot(String step, int expectedStatus) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", root.resolve("programs/first-boot").toString(), step);
        builder.environment().put("PATH", root.resolve("programs") + ":" + System.getenv("PATH"));
        Process script = builder.redirectErrorStream(true).start();
        script.getOutputStream().close();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(script.waitFor()).as(output).isEqualTo(expectedStatus);
    }

    @Test
    void aCloneMakesTheKeyThatXrdpIsConfiguredWith() throws Exception {
        boot("identity", 0);

        assertThat(Files.getPosixFilePermissions(root.resolve("etc/own.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(PemFiles.readCertificates(root.resolve("etc/xrdp/cert.pem")))
                .singleElement()
                .matches(made -> made.getSubjectX500Principal().getName().equals("CN=lab-001"));
    }

    @Test
    void hooksArePrivateUntilTheCloneHasJoinedAndThenDeleted() throws Exception {
        boot("identity", 0);
        assertThat(Files.getPosixFilePermissions(hook.getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));

        machine.program("usher", "#!/bin/sh\nexit 5\n");
        boot("join", 5);
        assertThat(hook).exists();

        machine.program("usher", "#!/bin/sh\ncat >/dev/null\n");
        boot("join", 0);
        assertThat(root.resolve("joined")).exists();
        assertThat(hook).doesNotExist();
    }

    @Test
    void executableHooksOfAnyNameRunInOrderUntilOneFails() throws Exception {
        Path ran = root.resolve("ran");
        for (String name : List.of("20 second", "10-join.sh", "10-join.sh~", "30-fails", "40-last")) {
            Path file = machine.file(
                    "etc/usher/first-boot.d/" + name,
                    "#!/bin/sh\necho '%s' >>%s\ntest '%1$s' != 30-fails\n".formatted(name, ran));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }
        machine.file("etc/usher/first-boot.d/15-password", "exit 1");
        Files.createDirectory(hook.resolveSibling("16-folder"));

        boot("join", 1);

        assertThat(Files.readAllLines(ran)).containsExactly("10-join.sh", "20 second", "30-fails");
        assertThat(root.resolve("etc/usher/seed")).exists();
    }
}
