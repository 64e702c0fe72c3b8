package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server box1 of {@code templates.md}, with a DHCP server, an LDAP directory and home folders. It runs the commands
 * of that page, at first until the template is sealed.
 */
final class ContainerHost {
    static final String MACHINES = "/var/lib/machines/";
    static final String TEMPLATE = "debian-xfce";
    static final String HOMES = "/srv/homes/";

    /** While this file exists, a call that has created a machine does not return. */
    static final String HOLD = "/root/hold";

    private static final String SERVE = """
            ip link add br0 address "$(cat /sys/class/net/eth0/address)" type bridge
            ip address flush dev eth0
            ip link set eth0 master br0
            cat >/etc/systemd/network/10-lab.network <<END
            [Match]
            Name=br0
            [Network]
            Address=$ADDRESS/24
            LinkLocalAddressing=no
            DHCPServer=yes
            [DHCPServer]
            PoolOffset=150
            PoolSize=20
            EmitRouter=no
            END
            cat >driver <<'END'
            #!/bin/sh
            /usr/lib/usher/lib/power/nspawn || exit
            case $SSH_ORIGINAL_COMMAND in create*) while [ -e /root/hold ]; do sleep 0.1; done ;; esac
            END
            chmod +x driver /usr/sbin/debootstrap
            echo $ADDRESS >address
            mkdir -p .ssh /srv/homes
            echo "restrict,command=\\"/root/driver\\" $(cat power-key.pub)" >.ssh/authorized_keys
            systemctl restart systemd-networkd
            systemctl start ssh
            systemctl set-environment SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
            """;

    private static final String SERVE_DIRECTORY = """
            mkdir ldap
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ldap.school.example \\
              -addext subjectAltName=DNS:ldap.school.example -keyout ldap/key.pem -out ldap/ca.pem 2>&1
            cat >ldap/slapd.conf <<END
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/nis.schema
            moduleload back_mdb
            TLSCertificateFile /root/ldap/ca.pem
            TLSCertificateKeyFile /root/ldap/key.pem
            database mdb
            suffix dc=school,dc=example
            directory /root/ldap
            END
            slapadd -f ldap/slapd.conf <<END
            dn: dc=school,dc=example
            objectClass: domain

            dn: uid=$NAME,dc=school,dc=example
            objectClass: account
            objectClass: posixAccount
            cn: $NAME
            uidNumber: 20001
            gidNumber: 100
            homeDirectory: /home/$NAME
            loginShell: /bin/bash
            userPassword: $PASSWORD
            END
            systemd-run --unit lab-slapd -p LimitNOFILE=1024 /usr/sbin/slapd -d 0 -f /root/ldap/slapd.conf -h ldaps:///
            """;

    /**
     * Stands in for debootstrap, since the lab has no mirror. The container shares the server's /usr and its record of
     * packages, so that a copy is small. It also gets what the page leaves to its reader, and a hook.
     */
    private static final String DEBOOTSTRAP = """
            #!/bin/bash -e
            root=${!#}
            mkdir -p $root/{usr/lib,var/lib,root,home}
            cp -a /etc /bin /sbin /lib* $root
            cp -a /var/{lock,log,spool,run} $root/var
            cp -a /var/lib/{pam,ucf} $root/var/lib
            cp /usr/lib/os-release $root/usr/lib
            { echo '[Files]'; printf 'Bind=%s\\n' /usr /var/lib/{apt,dpkg} /var/cache/{apt,debconf}; } \\
              >>/etc/systemd/nspawn/${root##*/}.nspawn
            cd $root/etc
            rm -rf systemd/system/{{multi-user,graphical}.target.wants,display-manager.service}
            systemd-id128 new >machine-id
            printf '127.0.0.1 localhost\\n127.0.1.1 t1.school.example t1\\n%s ldap.school.example\\n' \\
              "$(</root/address)" >hosts
            cp /root/ldap/ca.pem ldap-ca.pem
            echo 'exec xterm -geometry 300x100+0+0 -bg white -fg black' >skel/.xsession
            printf '#!/bin/sh\\nhostname --fqdn >/etc/seen-by-hook\\n' |
              install -D /dev/stdin usher/first-boot.d/10-note.sh
            """;

    /** All containers inherit this before cloud-init is in their /usr, so that none asks a metadata service. */
    private static final String CONFINE_CLOUD_INIT = """
            mkdir -p /etc/cloud/cloud.cfg.d
            cat >/etc/cloud/cloud.cfg.d/99-lab.cfg <<END
            datasource_list: [NoCloud]
            datasource: {NoCloud: {meta-data: {instance-id: template, local-hostname: t1}, user-data: '#cloud-config'}}
            # Netplan, which cloud images use, needs udev.
            system_info: {network: {renderers: [networkd]}}
            cloud_config_modules: []
            cloud_final_modules: []
            END
            """;

    private final InstalledMachines machines;
    private final LabServer server;
    private final LabUser user;
    private final Deque<ManualCommand> page = new ArrayDeque<>(ManualCommand.onPage("templates.md"));

    /** The container that the prompt {@code t1#} stands for. */
    private String template = "";

    /** @param user gets an account in the directory */
    ContainerHost(InstalledSite site, LabUser user) throws IOException {
        this.user = user;
        machines = site.machines();
        Hypervisor spare = site.spare();
        spare.setUp(site.brokers());
        server = machines.bootDebian("box1", false);
        // The services of these packages are for the containers.
        server.type("printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d");
        machines.type("box1", "apt install ./usher.deb");
        server.type("DEBIAN_FRONTEND=noninteractive eatmydata apt install -y --no-install-recommends"
                + " systemd-container openssh-server slapd");
        Files.writeString(server.file("/usr/sbin/debootstrap"), DEBOOTSTRAP);
        spare.server().copyTo(server, "power-key.pub");
        server.type("set -e; ADDRESS=%s NAME=%s PASSWORD=%s\n".formatted(server.address(), user.name(), user.password())
                + SERVE
                + SERVE_DIRECTORY
                + CONFINE_CLOUD_INIT);
        for (LabServer broker : site.brokers()) {
            broker.type("printf 'Host box1\\n  HostName %1$s\\n' >/etc/ssh/ssh_config.d/box1.conf"
                            .formatted(server.address())
                    + " && echo " + server.address() + " "
                    + server.type("cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub")
                            .strip()
                    + " >>/etc/usher/known_hosts");
        }
        followPageUpTo("usher pool create");
    }

    LabServer server() {
        return server;
    }

    LabUser user() {
        return user;
    }

    /** Goes on with the page's commands, and stops before the next one that begins with this text. */
    void followPageUpTo(String command) throws IOException {
        while (!page.element().line().startsWith(command)) {
            type(page.remove());
        }
    }

    void followPageToItsEnd() throws IOException {
        while (!page.isEmpty()) {
            type(page.remove());
        }
    }

    private void type(ManualCommand command) throws IOException {
        if (!command.machine().equals("t1")) {
            machines.type(command.machine(), command.line());
            if (command.line().contains("machinectl start ")) {
                template = command.line().replaceFirst(".* ", "");
                awaitTemplate("--machine " + template + " is-active multi-user.target", "active");
            }
        } else if (command.line().equals("usher host seal")) {
            // It asks only at a terminal. The shutdown may cut the command's own exit short.
            assertThat(server.type(inTemplate("script -qc '" + command.line() + "' /dev/null") + " || true"))
                    .contains("The template is sealed");
            awaitTemplate("is-active systemd-nspawn@" + template, "inactive");
        } else {
            machines.type("box1", inTemplate(command.line()));
        }
    }

    /** Answers a question with yes. */
    private String inTemplate(String line) {
        return "echo y | systemd-run --machine " + template + " --quiet --wait --pipe --working-directory /root"
                + " --setenv DEBIAN_FRONTEND=noninteractive bash -c '" + line.replace("'", "'\\''") + "'";
    }

    private void awaitTemplate(String question, String answer) {
        Waiting.until(
                "'systemctl " + question + "' prints " + answer,
                InstalledSite.LIMIT,
                () -> server.type("systemctl " + question + " || true").equals(answer + "\n"));
    }

    /** Makes the running template a cloud image after its first boot, and returns the network settings. */
    String runCloudInit() {
        server.type(inTemplate("apt install -y --no-install-recommends cloud-init"));
        // As in a virtual machine, nothing else configures the adapter.
        typeIn(template, "ln -s /dev/null /etc/systemd/network/80-container-host0.network");
        return typeIn(template, "cloud-init init --local && cloud-init init && cat /etc/systemd/network/*cloud-init*");
    }

    /** The copy has the manual's line in its fstab, but no file server, and nothing else at /home. */
    void copyWithUnreachableHomes(String copy) throws IOException {
        Matcher mount = Pattern.compile("`(\\S+:/home /home [^`]*)`")
                .matcher(Files.readString(InstalledMachines.SOURCE_TREE.resolve("broker-node/docs/templates.md")));
        assertThat(mount.find()).as("the page has a line for fstab").isTrue();
        server.type("machinectl clone " + TEMPLATE + " " + copy + " && sed -i '\\|:/home|d' /etc/systemd/nspawn/" + copy
                + ".nspawn && echo '" + mount.group(1) + "' >" + MACHINES + copy + "/etc/fstab");
    }

    /** @param line has no single quotes */
    String typeIn(String container, String line) {
        return server.type("systemd-run --machine " + container + " --quiet --wait --pipe bash -c '" + line + "'");
    }

    /** The names of all files and directories that belong to containers. */
    List<String> files() {
        return server.type("ls " + MACHINES + " /etc/systemd/nspawn /etc/systemd/system | grep ^lab- || true;"
                        + " ls /etc/systemd/system | grep @lab- || true")
                .lines()
                .sorted()
                .toList();
    }
}
