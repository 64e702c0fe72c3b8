package io.usher.node.agent.health;

import static io.usher.proto.v1.HomeLocation.HOME_LOCATION_LOCAL;
import static io.usher.proto.v1.HomeLocation.HOME_LOCATION_REMOTE;
import static io.usher.proto.v1.HomeLocation.HOME_LOCATION_UNSPECIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HomeLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountCheckTest {
    private static final String DISK = "22 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n";
    private static final String TRAP = "30 22 0:40 / /home rw - autofs systemd-1 rw,fd=50,direct\n";
    private static final String NFS = "31 22 0:50 / /home rw shared:9 - nfs4 files:/home rw\n";

    @TempDir
    private Path root;

    @BeforeEach
    void boot() throws IOException {
        mount(DISK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /home        | files:/home /home nfs4 _netdev,nosuid,nodev 0 0  | true
            /home        | files:/home /home/ nfs4 nofail                   | true
            /home        | files:/home /home nfs4 noauto,x-systemd.automount | true
            /srv/my home | files:/srv /srv/my\\040home nfs4                 | true
            /srv/home    | files:/srv /srv nfs4                             | true
            /home        | files:/home /home nfs4 noauto                    | false
            /home        | ' # /home is local now'                          | false
            /home        | files:/old /home2 nfs4                           | false
            /home2       | files:/home /home nfs4                           | false
            /home        | /dev/sda2 none swap sw                           | false
            """)
    void fstabSaysWhatHasToBeMounted(String directory, String line, boolean isMissing) throws IOException {
        write("etc/fstab", "/dev/sda1 / ext4 defaults 0 1\n\n" + line);

        assertThat(probe(directory).cause().isPresent()).isEqualTo(isMissing);
    }

    @Test
    void aMissingMountLeavesTheHomeFoldersLocalUntilItIsThere() throws IOException {
        write("etc/fstab", "files:/home /home nfs4 _netdev");
        assertThat(probe("/home").cause()).contains(Cause.CAUSE_NOT_MOUNTED);
        assertThat(probe("/home").detail()).isEqualTo("/home is not mounted, although /etc/fstab asks for it");
        assertThat(homes()).isEqualTo(HOME_LOCATION_LOCAL);

        mount(DISK + NFS);
        assertThat(probe("/home").cause()).isEmpty();
        assertThat(homes()).isEqualTo(HOME_LOCATION_REMOTE);
    }

    @Test
    void followsALinkToTheMountPoint() throws IOException {
        Files.createSymbolicLink(root.resolve("home"), Path.of("srv/users"));
        write("etc/fstab", "files:/srv /srv nfs4");
        assertThat(probe("/home").detail()).startsWith("/srv is not mounted");

        mount(DISK + NFS.replace(" /home ", " /srv "));
        assertThat(homes()).isEqualTo(HOME_LOCATION_REMOTE);
    }

    @ParameterizedTest
    @CsvSource({"home.mount, /home", "srv-all\\x2dhomes.automount, /srv/all-homes"})
    void aUnitCountsWhileItIsEnabledAndNotMasked(String name, String directory) throws IOException {
        Path unit = write("etc/systemd/system/" + name, "");
        assertThat(probe(directory).cause()).isEmpty();

        Path wants = Files.createDirectories(root.resolve("etc/systemd/system/remote-fs.target.wants"));
        Files.createSymbolicLink(wants.resolve(name), unit);
        assertThat(probe(directory).detail())
                .isEqualTo(directory + " is not mounted, although " + name + " asks for it");

        Files.delete(unit);
        Files.createSymbolicLink(unit, Path.of("/dev/null"));
        assertThat(probe(directory).cause()).isEmpty();
    }

    @Test
    void autofsCountsWhileItIsInstalled() throws IOException {
        write("etc/auto.master", "+dir:/etc/auto.master.d\n/- auto.direct");
        write("etc/auto.direct", "/srv/home -rw files:/home");
        write("etc/auto.master.d/home.autofs", "/home /etc/auto.home");
        assertThat(probe("/home").cause()).isEmpty();

        write("usr/sbin/automount", "");
        assertThat(probe("/home").cause()).contains(Cause.CAUSE_NOT_MOUNTED);
        assertThat(probe("/srv/home").cause()).contains(Cause.CAUSE_NOT_MOUNTED);

        mount(DISK + TRAP.replace("direct", "indirect"));
        assertThat(homes()).isEqualTo(HOME_LOCATION_REMOTE);
        assertThat(afterUse().cause()).isEmpty();
    }

    @Test
    void anAutomountThatStillWaitsAfterItWasUsedHasFailed() throws IOException {
        mount(DISK + TRAP);
        assertThat(homes()).isEqualTo(HOME_LOCATION_UNSPECIFIED);
        assertThat(afterUse().cause()).contains(Cause.CAUSE_NOT_MOUNTED);

        mount(DISK + TRAP + NFS);
        assertThat(afterUse().cause()).isEmpty();
        assertThat(homes()).isEqualTo(HOME_LOCATION_REMOTE);
    }

    @Test
    void onlyInAContainerIsAFolderOfALocalDiskOutsideTheMachine() throws IOException {
        String own = "22 1 8:1 /machines/a / rw - btrfs /dev/sda1 rw\n";
        mount(own + "23 22 8:1 /homes /home rw - btrfs /dev/sda1 rw\n");
        assertThat(homes()).isEqualTo(HOME_LOCATION_LOCAL);

        write("run/systemd/container", "systemd-nspawn\n");
        assertThat(homes()).isEqualTo(HOME_LOCATION_REMOTE);

        mount(own + "23 22 8:1 /machines/a/data /home rw - btrfs /dev/sda1 rw\n");
        assertThat(homes()).isEqualTo(HOME_LOCATION_LOCAL);
        mount(own);
        assertThat(homes()).isEqualTo(HOME_LOCATION_LOCAL);
    }

    private CheckResult probe(String directory) {
        return new MountCheck(root, List.of(Path.of(directory), Path.of("/tmp")))
                .check()
                .probe()
                .get();
    }

    private CheckResult afterUse() {
        return DiskCheck.unlessAutomountFailed(root, Path.of("/home"), CheckResult.passed(""));
    }

    private HomeLocation homes() {
        return probe("/home").findings().getHomes();
    }

    private void mount(String table) throws IOException {
        write("proc/self/mountinfo", table);
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
