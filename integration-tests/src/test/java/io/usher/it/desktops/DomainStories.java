package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host whose accounts come from real sssd, in two domains that each have a Vera. */
@Stories
@Tag("desktops")
class DomainStories {
    private static final String HOST = "two";

    private static final String SERVE_DOMAINS = """
            mkdir -p ldap/{corp,partner}
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ldap \\
              -addext subjectAltName=IP:127.0.0.1 -keyout ldap/key.pem -out /etc/sssd/ca.pem 2>&1
            printf 'include /etc/ldap/schema/%s.schema\\n' core cosine nis >ldap/slapd.conf
            printf 'moduleload back_mdb\\nTLSCertificateFile /etc/sssd/ca.pem\\n' >>ldap/slapd.conf
            echo 'TLSCertificateKeyFile /root/ldap/key.pem' >>ldap/slapd.conf
            printf '[sssd]\\ndomains = partner.example, corp.example\\n' | install -m 600 /dev/stdin /etc/sssd/sssd.conf
            domain() {
              printf 'database mdb\\nsuffix dc=%s,dc=example\\ndirectory /root/ldap/%s\\n' $1 $1 >>ldap/slapd.conf
              slapadd -f ldap/slapd.conf -b dc=$1,dc=example <<END
            dn: dc=$1,dc=example
            objectClass: domain

            dn: uid=vera,dc=$1,dc=example
            objectClass: account
            objectClass: posixAccount
            cn: vera
            uidNumber: $2
            gidNumber: $2
            homeDirectory: /home/vera.$1
            loginShell: /bin/bash
            userPassword: $3

            dn: cn=staff,dc=$1,dc=example
            objectClass: posixGroup
            gidNumber: $2
            END
              cat >>/etc/sssd/sssd.conf <<END
            [domain/$1.example]
            id_provider = ldap
            ldap_uri = ldaps://127.0.0.1
            ldap_search_base = dc=$1,dc=example
            ldap_tls_cacert = /etc/sssd/ca.pem
            use_fully_qualified_names = $4
            END
            }
            domain corp 20001 $OF_CORP false
            domain partner 30001 $OF_PARTNER true
            systemd-run --unit lab-slapd -p Type=forking -p LimitNOFILE=1024 \\
              /usr/sbin/slapd -f /root/ldap/slapd.conf -h ldaps:///
            pam-auth-update --enable mkhomedir
            echo 'exec xterm -geometry 300x100+0+0 -bg white -fg black' >/etc/skel/.xsession
            systemctl restart sssd
            """;

    private final InstalledSite site;

    DomainStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void namesakesOfTwoDomainsHaveTheirOwnDesktopsAndRules() throws IOException {
        String ofCorp = LabUser.of("vera", 1).password();
        String ofPartner = LabUser.of("vera", 2).password();
        LabServer host = joinHost("OF_CORP=" + ofCorp + " OF_PARTNER=" + ofPartner);
        site.usher("resource create shared --pool domains --display-name Shared");
        site.usher(
                "resource create ledger --pool domains --display-name Ledger --default-rule deny --rule staff:allow;group=staff");
        site.afterStory(() -> site.usher("resource delete shared --yes"));
        site.afterStory(() -> site.usher("resource delete ledger --yes"));
        assertThat(site.usher("site get -o wide")).contains("corp.example");

        site.runInBrowser("two-domains.mjs", InstalledSite.SHARED_PORTAL, ofCorp, ofPartner);

        assertThat(host.type("ps -C Xorg -o uid=").lines().map(String::strip))
                .containsExactlyInAnyOrder("20001", "30001");
        assertThat(host.type("journalctl -u usher-agent -o cat | grep -o 'one-time password for [^ ]*' | uniq"))
                .isEqualToIgnoringNewLines("one-time password for account=vera");
        host.type("pkill -x Xorg");
        await().atMost(InstalledSite.LIMIT)
                .until(() -> !site.usher("session list").contains("vera"));
    }

    private LabServer joinHost(String passwords) throws IOException {
        LabServer host = site.machines().bootDebian(HOST, true);
        site.machines().type(HOST, "apt install ./usher.deb ./usher-host.deb");
        host.type("printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d"
                + " && DEBIAN_FRONTEND=noninteractive eatmydata apt install -y --no-install-recommends"
                + " slapd sssd-ldap libnss-sss libpam-sss && rm /usr/sbin/policy-rc.d");
        Files.writeString(host.file("/root/serve-domains"), SERVE_DOMAINS);
        host.type(passwords + " bash -e serve-domains");
        await().atMost(InstalledSite.LIMIT)
                .until(() -> host.type("getent passwd vera vera@partner.example || true")
                                .lines()
                                .count()
                        == 2);
        site.usher("pool create domains");
        site.afterStory(() -> site.usher("pool delete domains --yes"));
        site.machines().type(HOST, "usher host join " + site.newHostToken() + " --pool domains");
        site.afterStory(() -> site.machines().type(HOST, "usher host leave --yes"));
        return host;
    }
}
