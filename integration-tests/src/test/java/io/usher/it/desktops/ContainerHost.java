package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Debian server with sealed systemd-nspawn containers, a DHCP server, an LDAP directory and home folders, set up as
 * {@code templates.md} describes. Brokers reach it as the driver {@code nest}.
 */
final class ContainerHost {
    static final String MACHINES = "/var/lib/machines/";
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
            chmod +x driver
            mkdir -p .ssh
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

    /** The container has the server's /usr, so that a copy is small. */
    private static final String CREATE_TEMPLATE = """
            root=/var/lib/machines/$TEMPLATE
            mkdir -p $root/{usr/lib,var/lib,root,home} /etc/systemd/nspawn /srv/homes
            cp -a /etc /bin /sbin /lib* $root
            cp -a /var/{log,spool,run} $root/var
            cp -a /var/lib/sss $root/var/lib
            cp /usr/lib/os-release $root/usr/lib
            cat >/etc/systemd/nspawn/$TEMPLATE.nspawn <<END
            [Exec]
            PrivateUsers=no
            [Files]
            BindReadOnly=/usr
            Bind=/srv/homes:/home
            [Network]
            Bridge=br0
            END
            install -m 600 sssd.conf ldap/ca.pem $root/etc/sssd
            cd $root/etc
            systemd-id128 new >machine-id
            printf '127.0.0.1 localhost\\n127.0.1.1 t1.school.example t1\\n%s ldap.school.example\\n' $ADDRESS >hosts
            printf '[Match]\\nName=host0\\n[Network]\\nDHCP=ipv4\\nLinkLocalAddressing=no\\n[DHCPv4]\\nClientIdentifier=mac\\n' \\
              >systemd/network/10-lab.network
            echo 'exec xterm -geometry 300x100+0+0 -bg white -fg black' >skel/.xsession
            mkdir -p usher/first-boot.d
            printf '#!/bin/sh\\nhostname --fqdn >/etc/seen-by-hook\\n' | install /dev/stdin usher/first-boot.d/note
            rm -rf systemd/system/{multi-user.target.wants,display-manager.service}
            mkdir -p systemd/system/{multi-user,network-online}.target.wants
            ln -s /usr/lib/systemd/system/{systemd-networkd,xrdp,sssd}.service systemd/system/multi-user.target.wants
            ln -sf /usr/lib/systemd/system/systemd-networkd-wait-online.service systemd/system/network-online.target.wants
            systemctl start systemd-nspawn@$TEMPLATE
            """;

    private final LabServer server;
    private final LabUser user;
    private final String page;

    /** @param user gets an account in the directory */
    ContainerHost(InstalledSite site, LabUser user) throws IOException {
        this.user = user;
        Hypervisor spare = site.spare();
        spare.setUp(site.brokers());
        server = site.machines().bootDebian("nest", false);
        page = Files.readString(InstalledMachines.SOURCE_TREE.resolve("broker-node/docs/templates.md"));
        // The services of these packages are for the containers.
        server.type("printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d");
        site.machines().type("nest", "apt install ./usher.deb ./usher-host.deb");
        server.type("DEBIAN_FRONTEND=noninteractive eatmydata sh -ec 'apt install -y --no-install-recommends"
                + " systemd-container openssh-server slapd; " + find(page, "t1# (apt install .*sssd.*)") + " -y; "
                + find(page, "t1# (pam-auth-update .*)") + "'");
        Files.writeString(server.file("/root/sssd.conf"), find(page, "(?s)```ini\\n(.*?)```"));
        spare.server().copyTo(server, "power-key.pub");
        run("NAME=" + user.name() + " PASSWORD=" + user.password(), SERVE + SERVE_DIRECTORY);
        for (LabServer broker : site.brokers()) {
            broker.type("printf 'Host nest\\n  HostName %1$s\\n' >/etc/ssh/ssh_config.d/nest.conf"
                            .formatted(server.address())
                    + " && echo " + server.address() + " "
                    + server.type("cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub")
                            .strip()
                    + " >>/etc/usher/known_hosts");
        }
    }

    LabServer server() {
        return server;
    }

    LabUser user() {
        return user;
    }

    /** The copy has the manual's line in its fstab, but no file server, and nothing else at /home. */
    void copyWithUnreachableHomes(String template, String copy) {
        server.type("cp -a " + MACHINES + "{%s,%s}".formatted(template, copy)
                + " && grep -v :/home /etc/systemd/nspawn/%s.nspawn >/etc/systemd/nspawn/%s.nspawn"
                        .formatted(template, copy)
                + " && echo '" + find(page, "(?m)^(\\S+:/home .*)") + "' >" + MACHINES + copy + "/etc/fstab");
    }

    /** Returns once the container is sealed and off. */
    void sealTemplate(String name) {
        run("TEMPLATE=" + name, CREATE_TEMPLATE);
        Waiting.until(
                "the template has booted",
                InstalledSite.LIMIT,
                () -> server.type("systemctl --machine " + name + " is-active multi-user.target || true")
                        .equals("active\n"));
        // The shutdown may cut the command's own exit short.
        assertThat(server.type(inContainer(name, "usher host seal --yes") + " || true"))
                .contains("The template is sealed");
        Waiting.until(
                "the template is off",
                InstalledSite.LIMIT,
                () -> server.type("systemctl is-active systemd-nspawn@" + name + " || true")
                        .equals("inactive\n"));
    }

    /** @param line has no single quotes */
    String typeIn(String container, String line) {
        return server.type(inContainer(container, line));
    }

    private static String inContainer(String container, String line) {
        return "systemd-run --machine " + container + " --quiet --wait --pipe bash -c '" + line + "'";
    }

    /** The names of all files and directories that belong to containers. */
    List<String> files() {
        return server.type("ls " + MACHINES + " /etc/systemd/nspawn /etc/systemd/system | grep ^lab- || true;"
                        + " ls /etc/systemd/system | grep @lab- || true")
                .lines()
                .sorted()
                .toList();
    }

    private void run(String variables, String script) {
        server.type("set -e; ADDRESS=" + server.address() + " " + variables + "\n" + script);
    }

    private static String find(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }
}
