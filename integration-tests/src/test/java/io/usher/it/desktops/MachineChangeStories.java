package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import io.usher.node.pki.Authority.Dates;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens to the machines of a site over the years. */
@Stories
@Tag("desktops")
class MachineChangeStories {
    /** Drops the answers from the peer port, which to the other brokers is the same as a firewall before it. */
    private static final String DROP_PEER_TRAFFIC = " ipproto tcp sport 7402 blackhole";

    private final InstalledSite site;

    MachineChangeStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aPrimaryBehindAFirewallHandsOver() {
        LabServer primary = site.primary();
        LabServer other = site.brokers().get(site.brokers().indexOf(primary) == 0 ? 1 : 0);

        primary.type("ip rule add" + DROP_PEER_TRAFFIC);

        // A secondary forwards changes to that port, so this one needs another primary.
        other.type("usher pool create behind-a-firewall --timeout 90s");
        primary.type("ip rule delete" + DROP_PEER_TRAFFIC);
        site.usher("pool delete behind-a-firewall --yes");
    }

    @Test
    void aSessionFollowsItsHostToANewAddress() throws IOException {
        OpenSession session = OpenSession.start(site);
        String address = site.host().address().equals("10.99.0.70") ? "10.99.0.71" : "10.99.0.70";

        site.lab().changeAddress(site.host(), address);

        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> site.usher("host get h1").contains(address + ":3389"));
        // One broker still has the stream from the old address, and each portal asks its own broker.
        LabUser user = session.user();
        site.runInBrowser(
                "sign-in-at-portals.mjs", user.name(), user.password(), site.portal(0), site.portal(1), site.portal(2));
        assertThat(session.reconnect().getEndpoint()).isEqualTo(address + ":3389");
    }

    @Test
    void aHostComesBackAfterItsCertificateHasExpired() throws Exception {
        OpenSession session = OpenSession.start(site);
        LabServer host = site.host();
        LabServer broker = site.brokers().get(1);
        host.type("systemctl stop usher-agent");
        TlsDirectory files = new TlsDirectory(host.file("/var/lib/usher-agent"));
        Instant now = Instant.now();
        SiteAuthority.Issued brief = SiteAuthority.in(new TlsDirectory(broker.file("/var/lib/usher-tls")))
                .orElseThrow()
                .certify(
                        OwnKeys.in(files.clientKey()).getPublic(),
                        new Holder(host.name(), List.of(SiteAuthority.AGENTS), List.of()),
                        Purpose.CLIENT,
                        new Dates(now, now.plusSeconds(1), Optional.empty()));
        PemFiles.replace(files.clientCertificate(), brief.certificate());
        await().until(() -> Instant.now().isAfter(brief.end()));

        host.type("systemctl start usher-agent");

        host.awaitLog("usher-agent", "renewed the certificate");
        host.awaitLog("usher-agent", "registered incarnation");
        session.reconnect();
    }

    @Test
    void aCloneOfTheHostIsKeptOut() throws IOException {
        LabServer host = site.host();
        LabServer clone = site.spare().server();
        host.type("tar --create --file disk.tar -C / etc/usher var/lib/usher-agent");
        host.copyTo(clone, "disk.tar");

        clone.type("tar --extract --file disk.tar -C / && ! systemctl start usher-agent");

        assertThat(clone.type("journalctl --unit usher-agent --cursor-file seen"))
                .contains("this machine is a clone");
        clone.type("usher host leave --yes");
        assertThat(site.usher("host get " + host.name() + " -o json")).contains(host.address() + ":3389", "STATE_UP");
    }
}
