package io.usher.it.desktops;

import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/**
 * A server with a systemd-nspawn container and a qemu guest, which brokers control over SSH as {@code power-drivers.md}
 * describes.
 */
final class Hypervisor {
    static final String CONTAINER = "vm1";
    static final String GUEST = "guest";

    /** A directory that server and container share, and that a reset leaves alone. */
    static final String SHARED = "/srv/shared";

    private static final String ROOT = "/var/lib/machines/" + CONTAINER;
    private static final String DISK = "/var/lib/guests/guest.qcow2";
    private static final String PACKETS = "/root/wake-on-lan";

    private static final String CREATE_BRIDGE = """
            ip link add br0 address "$(cat /sys/class/net/eth0/address)" type bridge
            ip address flush dev eth0
            ip link set eth0 master br0
            ip address add $ADDRESS/24 dev br0
            ip link set br0 up
            """;

    /** The container has the server's /usr, so that a snapshot is small. Its agent waits for a file in SHARED. */
    private static final String CREATE_CONTAINER = """
            mkdir -p $ROOT/{usr/lib,var/lib,var/log,root,home} /etc/systemd/nspawn
            mkdir -p -m 777 $SHARED
            # It would look in the container's /usr, which is not mounted yet, and fall back to cgroup v1.
            systemctl set-environment SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
            cp -a /etc /bin /sbin /lib* $ROOT
            cp -a /var/log/xrdp*.log $ROOT/var/log
            cp /usr/lib/os-release $ROOT/usr/lib
            cat >/etc/systemd/nspawn/vm1.nspawn <<END
            [Exec]
            PrivateUsers=no
            [Files]
            BindReadOnly=/usr
            Bind=$SHARED
            [Network]
            Bridge=br0
            END
            cd $ROOT/etc
            rm -rf usher/*
            systemd-id128 new >machine-id
            echo vm1 >hostname
            echo 127.0.1.1 vm1 >>hosts
            printf '[Match]\\nName=host0\\n[Network]\\nAddress=10.99.0.80/24\\nLinkLocalAddressing=no\\n' \\
              >systemd/network/10-lab.network
            echo 'exec xterm -geometry 300x100+0+0 -bg white -fg black' >skel/.xsession
            mkdir systemd/system/usher-agent.service.d
            printf '[Service]\\nExecStartPre=sh -c "while [ -e %s/hold ]; do sleep 0.1; done"\\n' $SHARED \\
              >systemd/system/usher-agent.service.d/hold.conf
            systemctl start systemd-nspawn@vm1
            """;

    /** The lab has no KVM, no devices and none of Debian's configuration for the daemon. */
    private static final String CREATE_GUEST = """
            getent passwd libvirt-qemu || useradd --system --user-group libvirt-qemu
            groupadd --system --force libvirt
            getent passwd usher-power || useradd --create-home --groups libvirt usher-power
            mkdir -p /etc/libvirt ${DISK%/*}
            printf '%s\\n' 'unix_sock_group="libvirt"' 'unix_sock_rw_perms="0770"' 'auth_unix_rw="none"' \\
              >/etc/libvirt/libvirtd.conf
            printf '%s\\n' 'security_driver="none"' 'cgroup_controllers=[]' 'namespaces=[]' 'remember_owner=0' \\
              'user="root"' 'group="root"' 'stdio_handler="file"' >/etc/libvirt/qemu.conf
            systemd-run --unit lab-libvirtd --property Type=notify /usr/sbin/libvirtd
            truncate --size 1M guest.raw
            qemu-img convert -f raw -O qcow2 guest.raw $DISK
            virsh define /dev/stdin <<END
            <domain type='qemu'>
              <name>guest</name>
              <memory unit='MiB'>16</memory>
              <os><type arch='x86_64' machine='pc'>hvm</type></os>
              <features><acpi/></features>
              <pm><suspend-to-mem enabled='yes'/></pm>
              <devices>
                <disk type='file'>
                  <driver type='qcow2' cache='writethrough'/><source file='$DISK'/><target dev='hda'/>
                </disk>
                <controller type='usb' model='none'/>
                <memballoon model='none'/>
              </devices>
            </domain>
            END
            virsh snapshot-create-as guest clean
            """;

    /** Leaves the choice of firmware to libvirt, as virt-manager does. A note stands for the guest's boot entry. */
    private static final String CREATE_UEFI_GUEST = """
            virsh define /dev/stdin <<END
            <domain type='qemu'>
              <name>uefi</name>
              <memory unit='MiB'>128</memory>
              <os firmware='efi'><type arch='x86_64' machine='q35'>hvm</type></os>
              <features><acpi/></features>
              <devices>
                <disk type='file'><driver type='qcow2'/><source file='$DISK'/><target dev='vda'/></disk>
              </devices>
            </domain>
            END
            virsh start --paused uefi
            virsh destroy uefi
            printf 'boot entry' | dd of=/var/lib/libvirt/qemu/nvram/uefi_VARS.fd bs=1 seek=200000 conv=notrunc
            """;

    private static final String REMOVE_GUEST = """
            virsh list --name | xargs -r virsh destroy
            virsh list --all --name | xargs -n 1 virsh undefine --snapshots-metadata --nvram
            virsh pool-list --name | xargs -r virsh pool-destroy
            rm -f $DISK*
            systemctl stop lab-libvirtd
            """;

    /** The guest's whole system, a boot sector: it counts its boots on its disk, and obeys the power button. */
    private static final String BOOT_CODE = String.join(
            "",
            "31c08ed88ec0", // ds = es = 0
            "fe06007d", // increment byte 256 of this sector
            "b80103bb007cb90100ba8000cd13", // write the sector back: int 13h, function 3
            "ba0206b80001ef", // enable the power button in ACPI's PM1_EN
            "ba0006f4edf6c40174f9", // halt until PM1_STS shows that it was pressed
            "ba0406b80020ef", // power off through PM1_CNT
            "ebfe"); // loop forever

    private static final String ADMIT_KEY = """
            rm -f /etc/ssh/ssh_host_*
            ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
            ssh-keygen -q -t ed25519 -N '' -f power-key
            mkdir /etc/ssh/lab-keys
            echo "restrict,command=\\"/usr/lib/usher/lib/power/nspawn\\" $(cat power-key.pub)" >/etc/ssh/lab-keys/root
            echo "restrict $(cat power-key.pub)" >/etc/ssh/lab-keys/usher-power
            echo 'AuthorizedKeysFile /etc/ssh/lab-keys/%u' >/etc/ssh/sshd_config.d/lab.conf
            systemctl start ssh
            """;

    private static final String CONFIGURE_BROKER = """
            install --owner usher --mode 600 power-key /etc/usher/power-key
            ssh-keyscan -t ed25519 $ADDRESS >/etc/usher/known_hosts
            cat >/etc/ssh/ssh_config.d/usher.conf <<END
            Match localuser usher
              IdentityFile /etc/usher/power-key
              UserKnownHostsFile /etc/usher/known_hosts
              BatchMode yes
            END
            cat >>/etc/usher/broker.yaml <<END
            power:
              drivers:
                - {name: kvm, libvirt: 'qemu+ssh://usher-power@$ADDRESS/system'}
                - {name: box, script: [ssh, root@$ADDRESS]}
                - {name: box1, script: [ssh, root@box1]}
                - {name: lan, wake-on-lan: '10.99.0.255:9'}
            END
            systemctl restart --no-block usher-broker
            """;

    private final LabServer server;
    private boolean isSetUp;

    /** @param server has the package installed */
    Hypervisor(LabServer server) {
        this.server = server;
    }

    LabServer server() {
        return server;
    }

    /** Gives the brokers their power drivers, unless they have them. */
    void setUp(List<LabServer> brokers) throws IOException {
        if (isSetUp) {
            return;
        }
        isSetUp = true;
        run(server, CREATE_BRIDGE + ADMIT_KEY);
        server.type(
                "touch " + PACKETS + " && systemd-run --unit lab-wake-on-lan socat -u UDP4-RECV:9 CREATE:" + PACKETS);
        for (LabServer broker : brokers) {
            server.copyTo(broker, "power-key");
            run(broker, CONFIGURE_BROKER);
        }
        // Waits for the restart.
        brokers.forEach(broker -> broker.type("systemctl start usher-broker"));
    }

    /** Leaves it off. */
    void createGuest() throws IOException {
        String sector = BOOT_CODE + "0".repeat(2 * 510 - BOOT_CODE.length()) + "55aa";
        Files.write(server.file("/root/guest.raw"), HexFormat.of().parseHex(sector));
        run(server, CREATE_GUEST);
    }

    /** The domain {@code uefi} has the same disk as the guest, and is off. */
    void createUefiGuest() {
        run(server, CREATE_UEFI_GUEST);
    }

    /** As the guest's system would: sleep type 1 in ACPI's PM1_CNT is suspend to RAM. */
    void suspendGuest() {
        server.type("virsh qemu-monitor-command guest --hmp 'o /h 0x604 0x2400'");
        Waiting.until(
                "the guest sleeps",
                Duration.ofMinutes(1),
                () -> server.type("virsh domstate guest").startsWith("pmsuspended"));
    }

    /** As {@code power-drivers.md} describes for UEFI guests. */
    void replaceSnapshotWithBaseImage() {
        run(server, "virsh snapshot-delete guest clean; mv $DISK{,.clean}");
        createStoragePool();
    }

    void createStoragePool() {
        run(server, "virsh pool-create-as default dir --target ${DISK%/*}");
    }

    void removeGuest() {
        run(server, REMOVE_GUEST);
    }

    void removeContainer() {
        run(server, "rm -r $ROOT $ROOT.clean $SHARED");
    }

    /** Returns once it has booted. */
    void createContainer() {
        run(server, CREATE_CONTAINER);
        Waiting.until(
                "the container has booted",
                Duration.ofMinutes(2),
                () -> server.type("systemctl --machine " + CONTAINER + " is-active multi-user.target || true")
                        .equals("active\n"));
    }

    /** Gives the server its network interface back. */
    void tearDown() {
        if (isSetUp) {
            run(server, "systemctl stop ssh 'lab-*'; ip link delete br0; ip address add $ADDRESS/24 dev eth0");
        }
    }

    /** @param line has no single quotes */
    String typeInContainer(String line) {
        return server.type("systemd-run --machine " + CONTAINER + " --quiet --wait --pipe bash -c '" + line + "'");
    }

    boolean containerRuns() {
        return server.type("machinectl list --no-legend").contains(CONTAINER);
    }

    void takeSnapshotOfContainer() {
        server.type("cp -a " + ROOT + " " + ROOT + ".clean");
    }

    boolean containerHas(String file) {
        return Files.exists(server.file(ROOT + file));
    }

    boolean guestRuns() {
        return server.type("virsh domstate " + GUEST).startsWith("running");
    }

    /** How often the guest has booted from the disk that it has now. */
    int bootsOfGuest() {
        return boots(DISK);
    }

    int boots(String disk) {
        String dump = server.type("qemu-io --read-only --force-share -c 'read -v 256 1' " + disk);
        return Integer.parseInt(dump.split(" +", 3)[1], 16);
    }

    /** What the server has received on the port for wake-on-LAN, in hexadecimal. */
    String wakeOnLanPackets() throws IOException {
        return HexFormat.of().formatHex(Files.readAllBytes(server.file(PACKETS)));
    }

    private void run(LabServer machine, String script) {
        machine.type("set -e; ADDRESS=%s ROOT=%s SHARED=%s DISK=%s\n%s"
                .formatted(server.address(), ROOT, SHARED, DISK, script));
    }
}
