package io.usher.it.browser;

import static io.usher.it.cluster.TestCluster.aCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.AgentProcess;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The console in Chromium, against real brokers. The stories stand in the scripts. */
@Stories
class ConsoleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Workspace site;

    private final String listen = "127.0.0.1:" + FreePorts.next(1);

    ConsoleIT(Workspace site) {
        this.site = site;
    }

    @BeforeAll
    static void needsABrowser() {
        BrowserScript.assumeTools();
    }

    @Test
    void aDayOfTheHelpDeskAndTheAdministrator() throws Exception {
        TestCluster cluster =
                site.start(aCluster().withBrokers(1).with("http.listen", listen).with("power.drivers", driver()));
        site.keep(AgentProcess.start(cluster, site.folder(), "h", "office", Map.of("simulate.hosts", "3")));

        BrowserScript.run(site.folder(), "console.mjs", "http://" + listen + "/");

        Path backup = site.folder().resolve("downloaded.backup");
        String digest = BrowserScript.run(site.folder(), "settings.mjs", "http://" + listen + "/", backup.toString());

        assertThat(digest).matches("\\p{XDigit}{64}\n");
        assertThat(verify(backup)).contains(digest.strip());
        pageAndCommandReportTheSame(cluster);
    }

    private void pageAndCommandReportTheSame(TestCluster cluster) throws IOException {
        BrowserScript.run(site.folder(), "report-files.mjs", "http://" + listen + "/", "" + site.folder());
        for (String report : List.of("days", "users", "groups", "resources", "hosts", "failures", "usage", "events")) {
            boolean isTotals = !List.of("failures", "usage", "events").contains(report);
            String command = "report " + (isTotals ? "totals --by " + report.replaceFirst("s$", "") : report);
            assertThat(usher(cluster, command + " --excel --time-zone Asia/Tokyo"))
                    .as(command)
                    .isEqualToNormalizingNewlines(Files.readString(site.folder().resolve(report + ".csv")));
            if (isTotals) {
                assertThat(usher(cluster, command)
                                .lines()
                                .findFirst()
                                .orElseThrow()
                                .split(" +", -1))
                        .containsExactlyElementsOf(
                                Files.readAllLines(site.folder().resolve(report + ".heads")).stream()
                                        .map(head ->
                                                head.toUpperCase(Locale.ROOT).replace(' ', '-'))
                                        .toList());
            }
        }
    }

    private static String usher(TestCluster cluster, String command) {
        CommandResult result = cluster.run(cluster.broker("b1"), command.split(" ", -1));
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    @Test
    void withoutAMajorityEveryPageSaysSo() throws Exception {
        TestCluster cluster = site.start(aCluster().withBrokers(3).withOnFirst("http.listen", listen));
        usher(cluster, "pool create office");
        cluster.awaitEqualDigests();

        List<String> arguments = new ArrayList<>(List.of(consoleLinkOfNewPortal(cluster)));
        List.of("b2", "b3")
                .forEach(id -> arguments.add("" + cluster.broker(id).pid().orElseThrow()));
        BrowserScript.run(site.folder(), "no-primary-portal.mjs", arguments.toArray(String[]::new));
        BrowserScript.run(site.folder(), "no-primary.mjs", "http://" + listen + "/", "alone");

        ServerProcess last = cluster.broker("b1");
        last.kill();
        Files.writeString(last.log(), "");
        last.start();
        Waiting.until("b1 serves", TIMEOUT, () -> says(last.log(), "serving calls over HTTP"));
        BrowserScript.run(site.folder(), "no-primary.mjs", "http://" + listen + "/", "restarted");
    }

    private String consoleLinkOfNewPortal(TestCluster cluster) {
        String portal = "127.0.0.1:" + FreePorts.next(1);
        List<String> command = Installation.ofThisBuild()
                .command(
                        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                        List.of(
                                "gateway",
                                "--brokers=" + cluster.endpoints().get(0).address(),
                                "--portal-listen=" + portal));
        site.keep(OsProcess.start("gateway", command, site.folder().resolve("gateway.log"))::kill);
        Waiting.until(
                "the gateway has registered",
                TIMEOUT,
                () -> usher(cluster, "gateway list").contains(" UP "));
        return usher(cluster, "console --url=http://" + portal).strip();
    }

    /** A driver whose machine stops, but does not start. */
    private String driver() throws IOException {
        Path script = Files.writeString(site.folder().resolve("driver.sh"), """
                case $1 in
                  state) if [ -e "$0.off" ]; then echo off; else echo on; fi ;;
                  stop) touch "$0.off" ;;
                  *) exit 1 ;;
                esac
                """);
        return "[{name: lab, script: [/bin/sh, '" + script + "']}]";
    }

    private String verify(Path backup) throws IOException {
        List<String> command =
                Installation.ofThisBuild().command(List.of(), List.of("backup", "verify", backup.toString()));
        Path log = site.folder().resolve("verify.log");
        assertThat(OsProcess.start("verify", command, log).awaitEnd(TIMEOUT))
                .as(Files.readString(log))
                .isZero();
        return Files.readString(log);
    }

    @Test
    void eachRoleIsOfferedItsOwnAndAHostJoinsWithTheTokenOfAClick() throws Exception {
        TlsDirectory authority = new TlsDirectory(site.folder().resolve("tls"));
        SiteAuthority.found(authority, "secured", "b1", List.of("127.0.0.1"), Instant.now());
        List<String> arguments = new ArrayList<>(List.of("https://" + listen + "/"));
        arguments.addAll(certificateAndKey(authority, "alice"));
        arguments.addAll(certificateAndKey(authority, "olga"));
        startSecured(authority);

        String command = BrowserScript.run(site.folder(), "roles.mjs", arguments.toArray(String[]::new));

        assertThat(command).matches("usher host join usher_\\S+ --pool=office\n");
        JoinTokenText token = JoinTokenText.parse(command.split(" ", -1)[3]);
        assertThat(new EnrollmentClient(token, site.folder().resolve("h1"))
                        .join(new JoinRequest("h1", List.of(), Optional.of("office")), TIMEOUT)
                        .pool())
                .contains("office");
    }

    private void startSecured(TlsDirectory authority) throws IOException {
        Path configuration = Files.writeString(site.folder().resolve("b1.yaml"), """
                site: {id: secured}
                broker: {id: b1}
                storage: {directory: '%s', minimum-free: 64MiB}
                security: {administrators: ['cn:alice']}
                api: {listen: '127.0.0.1:%d'}
                http: {listen: '%s'}
                tls: {directory: '%s'}
                """.formatted(
                        site.folder().resolve("data"), FreePorts.next(3), listen, authority.path()));
        List<String> command = Installation.ofThisBuild()
                .command(
                        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"),
                        List.of("server", "--storage-first-start", "--config", configuration.toString()));
        Path log = site.folder().resolve("b1.log");
        site.keep(OsProcess.start("b1", command, log)::kill);
        Waiting.until("b1 serves", TIMEOUT, () -> says(log, "serving calls over HTTP", "wrote RegisterBroker"));
    }

    private static boolean says(Path log, String... texts) {
        try {
            return List.of(texts).stream().allMatch(Files.readString(log)::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> certificateAndKey(TlsDirectory authority, String person) throws Exception {
        TlsDirectory own = new TlsDirectory(site.folder().resolve(person));
        PemFiles.makeDirectory(own.path());
        SiteAuthority.Issued issued = SiteAuthority.in(authority)
                .orElseThrow()
                .certify(
                        CertificateRequest.key(CertificateRequest.of(OwnKeys.in(own.clientKey()))),
                        new Holder(person, List.of(SiteAuthority.USERS), List.of()),
                        Purpose.CLIENT,
                        Instant.now());
        PemFiles.replace(own.clientCertificate(), issued.certificate());
        return List.of(own.clientCertificate().toString(), own.clientKey().toString());
    }
}
