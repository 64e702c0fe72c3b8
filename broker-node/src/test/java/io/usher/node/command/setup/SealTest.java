package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.node.command.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What sealing deletes and refuses. {@code TemplateStories} seals a real machine and boots its clones. */
class SealTest {
    private static final List<String> SECRETS = List.of(
            "var/lib/usher-agent/client.key",
            "var/lib/usher-agent.old/client.key",
            "root/.config/usher/main/key",
            "home/admin/.config/usher/main/client.key",
            "home/CORP/maria/.config/usher/main/client.key",
            "srv/build/.config/usher/main/client.key",
            "etc/xrdp/key.pem",
            "var/lib/dbus/machine-id",
            "etc/ssh/ssh_host_ed25519_key",
            "etc/ssl/private/ssl-cert-snakeoil.key",
            "etc/xrdp/rsakeys.ini",
            "var/lib/systemd/random-seed",
            "var/lib/dhcpcd/eth0.lease",
            "etc/krb5.keytab",
            "var/lib/sss/db/cache_school.ldb");

    @TempDir
    private Path root;

    private SampleMachine machine;

    @BeforeEach
    void install() throws IOException {
        machine = new SampleMachine(root);
        machine.unit("usher-first-boot.service");
        machine.unit("usher-agent.service");
        machine.unit("xrdp.service");
        machine.file("etc/xrdp/xrdp.ini", "[Globals]\nport=3389\n");
        machine.file("etc/pam.d/xrdp-sesman", "#%PAM-1.0\n@include common-auth\n");
        machine.file("etc/machine-id", "0123456789abcdef0123456789abcdef\n");
        machine.file("etc/ssh/sshd_config", "Port 22\n");
        machine.file("etc/passwd", "build:x:900:900::/srv/build:/bin/sh\n");
        for (String secret : SECRETS) {
            machine.file(secret, "secret");
        }
    }

    @AfterEach
    void end() {
        machine.close();
    }

    private Run usher(String command) {
        return Run.in(Map.of("PATH", root.resolve("programs").toString()), (command + " --root " + root).split(" "));
    }

    @Test
    void itDeletesKeysAndIdsAndSwitchesOffLast() throws IOException {
        machine.file("etc/usher/agent.yaml", "written by hand");

        Run sealed = usher("host seal --yes");

        assertThat(sealed.code()).as(sealed.err()).isEqualTo(ExitCode.DONE);
        assertThat(SECRETS).noneMatch(secret -> Files.exists(root.resolve(secret)));
        assertThat(root.resolve("etc/machine-id")).isEmptyFile();
        assertThat(root.resolve("etc/ssh/sshd_config")).exists();
        assertThat(root.resolve("etc/usher/agent.yaml.old")).hasContent("written by hand");
        assertThat(root.resolve("etc/usher/sealed")).exists();
        assertThat(machine.changes())
                .contains("disable --now usher-agent.service", "stop systemd-random-seed.service")
                .contains("enable xrdp.service")
                .endsWith("enable usher-first-boot.service", "poweroff --no-block");
    }

    @Test
    void itAsksFirstAndRefusesOnABroker() throws IOException {
        assertThat(usher("host seal --dry-run").out()).contains("etc/krb5.keytab");
        assertThat(usher("host seal").err()).contains("confirm with --yes");
        machine.file("etc/usher/broker.yaml", "");
        assertThat(usher("host seal --yes").err()).contains("it is or was a broker");

        assertThat(SECRETS).allMatch(secret -> Files.exists(root.resolve(secret)));
        assertThat(machine.changes()).isEmpty();
    }

    @Test
    void itChangesNothingWhileTheNetworkNeedsThisMachinesMacAddress() throws IOException {
        machine.file("sys/class/net/eth0/address", "52:54:00:ab:cd:01\n");
        machine.file("sys/class/net/eth0/uevent", "INTERFACE=eth0\n");
        machine.file("etc/systemd/network/lan.network", "[Match]\nMACAddress=52:54:00:ab:cd:01\n");

        assertThat(usher("host seal --yes").err()).contains("lan.network has the MAC address of eth0");

        assertThat(SECRETS).allMatch(secret -> Files.exists(root.resolve(secret)));
        assertThat(machine.changes()).isEmpty();
    }

    @Test
    void itDeletesTheKeyThatXrdpIsConfiguredWithThroughLinks() throws IOException {
        machine.file("etc/xrdp/xrdp.ini", "[Globals]\nport=3389\nkey_file=/etc/xrdp/own.key\n");
        Path key = machine.file("etc/pki/own.key", "secret");
        Path link = Files.createSymbolicLink(root.resolve("etc/xrdp/own.key"), Path.of("../pki/own.key"));

        assertThat(usher("host seal --yes").code()).isEqualTo(ExitCode.DONE);

        assertThat(key).doesNotExist();
        assertThat(link).isSymbolicLink();
    }

    @Test
    void itDeletesNothingOnAFileServerOrBehindAUsersLink() throws IOException {
        machine.file("proc/self/mountinfo", "40 1 0:50 / /home/CORP rw - nfs4 files:/homes rw\n");
        Path settings = machine.file("etc/usher/kept", "");
        Path document = machine.file("home/admin/.config/usher-notes", "");
        Files.createDirectories(root.resolve("home/bob"));
        Files.createSymbolicLink(root.resolve("home/bob/.config"), Path.of("../../etc"));

        assertThat(usher("host seal --yes").code()).isEqualTo(ExitCode.DONE);

        assertThat(root.resolve("home/CORP/maria/.config/usher/main/client.key"))
                .exists();
        assertThat(settings).exists();
        assertThat(document).exists();
    }

    @Test
    void onlyRootCanReadTheHooks() throws IOException {
        Path hook = machine.file("etc/usher/first-boot.d/domain", "password");

        assertThat(usher("host seal --yes").code()).isEqualTo(ExitCode.DONE);

        assertThat(Files.getPosixFilePermissions(hook.getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(hook).hasContent("password");
    }
}
