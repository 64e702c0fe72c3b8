package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files have the forms that the five renderers of cloud-init 25.1 write. */
class MacBindingsTest {
    private static final String MAC = "52:54:00:ab:cd:01";
    private static final String NETPLAN = """
            network:
              version: 2
              ethernets:
                enp1s0:
                  match:
                    macaddress: "52:54:00:ab:cd:01"
                  dhcp4: true
                  set-name: "enp1s0"
            """;

    @TempDir
    private Path root;

    private SampleMachine machine;
    private MacBindings step;

    @BeforeEach
    void install() throws IOException {
        machine = new SampleMachine(root);
        step = new MacBindings(root);
        adapter("lo", "00:00:00:00:00:00", "");
        adapter("br0", MAC, "DEVTYPE=bridge\n");
        adapter("enp1s0", MAC, "");
    }

    private void adapter(String name, String address, String type) throws IOException {
        machine.file("sys/class/net/" + name + "/address", address + "\n");
        machine.file("sys/class/net/" + name + "/uevent", type + "INTERFACE=" + name + "\n");
    }

    private String sealed(String name, String text) throws IOException {
        Path file = machine.file("etc/" + name, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        step.check();
        assertThat(step.details()).containsExactly(file.toString());
        step.run();
        assertThat(step.isDone()).isTrue();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        return Files.readString(file);
    }

    @Test
    void cloudInitsFilesMatchTheAdapterByName() throws IOException {
        assertThat(sealed("netplan/50-cloud-init.yaml", NETPLAN))
                .isEqualTo(NETPLAN.replace("macaddress: \"" + MAC + "\"", "name: enp1s0"));
        assertThat(sealed("systemd/network/10-cloud-init-e.network", "[Match]\nMACAddress=" + MAC + "\nName=enp1s0\n"))
                .isEqualTo("[Match]\nName=enp1s0\n");
        String ifcfg = "# Created by cloud-init automatically, do not edit.\n#\nDEVICE=enp1s0\n";
        assertThat(sealed("sysconfig/network-scripts/ifcfg-enp1s0", ifcfg + "HWADDR=" + MAC + "\n"))
                .isEqualTo(ifcfg);
        assertThat(sealed("udev/rules.d/70-persistent-net.rules", "ATTR{address}==\"" + MAC + "\", NAME=\"enp1s0\"\n"))
                .isEqualTo("KERNEL==\"enp1s0\", NAME=\"enp1s0\"\n");
    }

    @Test
    void networkManagerNeedsANameOnlyToTellAdaptersApart() throws IOException {
        String file = "NetworkManager/system-connections/cloud-init-enp1s0.nmconnection";
        String text = "[connection]\ntype=ethernet\n\n[ethernet]\nmac-address=52:54:00:AB:CD:01\n";
        assertThat(sealed(file, text)).isEqualTo("[connection]\ntype=ethernet\n\n[ethernet]\n");

        adapter("enp2s0", "52:54:00:ab:cd:02", "");
        assertThat(sealed(file, text)).isEqualTo("[connection]\ninterface-name=enp1s0\ntype=ethernet\n\n[ethernet]\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network/interfaces.d/lan                  | hwaddress ether 52:54:00:AB:CD:01
            systemd/network/10-lan.link               | PermanentMACAddress=52-54-00-ab-cd-01
            sysconfig/network-scripts/ifcfg-enp1s0    | HWADDR=52:54:00:ab:cd:01
            netplan/50-cloud-init.yaml                | '      macaddress: 52:54:00:ab:cd:01'
            """)
    void otherUsesOfTheAddressAreRefusedByName(String name, String line) throws IOException {
        Path file = machine.file("etc/" + name, line + "\n");

        assertThatThrownBy(step::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(file + " has the MAC address of enp1s0");
    }

    @Test
    void aNameThatOnlyTheAddressGivesIsRefused() throws IOException {
        adapter("lan", "52:54:00:ab:cd:02", "");
        machine.file(
                "etc/netplan/50-cloud-init.yaml",
                NETPLAN.replace("enp1s0", "lan").replace("cd:01", "cd:02"));

        assertThatThrownBy(step::check).hasMessageContaining("has the MAC address of lan");
    }

    @Test
    void commentsAndOtherAddressesDoNotCount() throws IOException {
        machine.file("etc/network/interfaces", "# was " + MAC + "\n; " + MAC + "\narp 00:00:00:00:00:00\n");

        step.check();
        assertThat(step.isDone()).isTrue();
    }
}
