package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.Waiting;
import io.usher.node.pki.Authority.Dates;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What happens to the machines of a site over the years, while a user has a desktop on its only host.
 *
 * @param lab has the administrator's login on its client
 */
record MachineChanges(DesktopLab lab, LabServer host, LabUser user) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String BACKUP = " site.backup --passphrase-file passphrase";
    private static final String DROP_PEER_TRAFFIC = " ipproto tcp sport 7402 blackhole";

    /** Drops the answers from that port, which to the other brokers is the same as a firewall before it. */
    void aPrimaryBehindAFirewallHandsOver(List<LabServer> brokers) {
        LabServer primary = primary(brokers, usher("cluster status"));
        LabServer other = brokers.get(brokers.indexOf(primary) == 0 ? 1 : 0);

        primary.type("ip rule add" + DROP_PEER_TRAFFIC);

        // A secondary forwards changes to that port, so this one needs another primary.
        other.type("usher pool create behind-a-firewall --timeout 90s");
        primary.type("ip rule delete" + DROP_PEER_TRAFFIC);
    }

    /** @param status the output of {@code usher cluster status} */
    static LabServer primary(List<LabServer> brokers, String status) {
        String name = status.lines()
                .filter(line -> line.contains(" PRIMARY "))
                .findFirst()
                .orElseThrow();
        return brokers.stream()
                .filter(broker -> name.startsWith(broker.name() + " "))
                .findFirst()
                .orElseThrow();
    }

    void theHostGetsANewAddress(String address) throws Exception {
        lab.changeAddress(host, address);

        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> usher("host get " + host.name()).contains(address + ":3389"));
        assertThat(reconnect().getEndpoint()).isEqualTo(address + ":3389");
    }

    /** @param broker has the key of the site's CA */
    void theHostComesBackAfterItsCertificateHasExpired(LabServer broker) throws Exception {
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

        awaitLog(host, "usher-agent", "renewed the certificate");
        awaitLog(host, "usher-agent", "registered incarnation");
        reconnect();
    }

    /** @param clone has the package, and nothing else */
    void aCloneOfTheHostIsKeptOut(LabServer clone) throws Exception {
        host.type("tar --create --file disk.tar -C / etc/usher var/lib/usher-agent");
        copy("disk.tar", host, clone);

        clone.type("tar --extract --file disk.tar -C / && ! systemctl start usher-agent");

        assertThat(clone.type("journalctl --unit usher-agent")).contains("this machine is a clone");
        clone.type("usher host leave --yes");
        assertThat(usher("host get " + host.name())).contains(host.address() + ":3389", "UP");
    }

    /** Saves a backup with the site's keys, and takes it and its passphrase to another machine. */
    void backUp(LabServer broker, LabServer spare) throws Exception {
        broker.type("head -c 24 /dev/urandom | base64 >passphrase && usher backup save --timeout 60s" + BACKUP);
        copy("site.backup", broker, spare);
        copy("passphrase", broker, spare);
    }

    /** All brokers are gone. Nothing is done on the host or on the administrator's machine. */
    void theSiteComesBackFromItsBackup(LabServer spare, String address) throws Exception {
        lab.changeAddress(spare, address);

        assertThat(spare.type("usher site restore" + BACKUP)).contains("Site bremen is restored");

        awaitLog(spare, "usher-broker", "host " + host.name() + " registered");
        reconnect();
        spare.type("curl --fail --silent --show-error --retry 6 --retry-all-errors --noproxy '*'"
                + " --cacert /var/lib/usher-gateway/portal-ca.crt https://" + address + "/healthz");
    }

    /** Connects a stock client to the session in which the user has a terminal, and closes it again. */
    Assignment reconnect() throws Exception {
        String desktop = xServer();
        AssignSessionResponse.Builder response = AssignSessionResponse.newBuilder();
        JsonFormat.parser().merge(usher("assign --user " + user.name() + " terminal -o json"), response);
        Assignment again = response.getAssignment();
        assertThat(again.getRule()).isIn(Assignment.Rule.RULE_RECONNECTED, Assignment.Rule.RULE_EXISTING_SESSION);
        Waiting.until("the previous client has left", LIMIT, () -> !hasClient());
        DesktopClient client = lab.connect(user, again.getEndpoint(), again.getTicket(), 0);
        Waiting.until(user.name() + " is connected again", LIMIT, this::hasClient);
        assertThat(xServer()).isEqualTo(desktop);
        client.close();
        return again;
    }

    /** The process id of the X server: the same number is the same desktop. */
    String xServer() {
        return host.type("pgrep -u " + user.name() + " Xorg").strip();
    }

    private boolean hasClient() {
        return host.type("ss -H -x state established").contains("/xrdp_display_");
    }

    /** Waits for a line that a service has logged since its latest start. */
    private static void awaitLog(LabServer machine, String service, String text) {
        String journal = "journalctl _PID=$(systemctl show --value -p MainPID " + service + ")";
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(machine.type(journal)).contains(text));
    }

    private static void copy(String file, LabServer from, LabServer to) throws Exception {
        Files.copy(from.file("/root/" + file), to.file("/root/" + file));
    }

    private String usher(String command) {
        Path program = Installation.ofThisBuild().home().resolve("bin/usher");
        return lab.typeOnClient(program + " " + command + " --timeout 60s");
    }
}
