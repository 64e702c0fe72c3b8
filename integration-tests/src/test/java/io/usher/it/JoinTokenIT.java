package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One broker founds a site with an authority of its own, two join with a token, and the first is lost for good. */
class JoinTokenIT {

    private static final List<String> JVM = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder = Path.of("");

    private final List<OsProcess> brokers = new ArrayList<>();
    private final Map<String, Integer> apis = new TreeMap<>();

    @AfterEach
    void end() {
        brokers.stream().filter(OsProcess::isAlive).forEach(OsProcess::kill);
    }

    @Test
    void theOthersIssueCertificatesWhenTheFirstBrokerAndItsDirectoryAreGone() throws Exception {
        SiteAuthority.found(directory("b1"), "joined", "b1", List.of("127.0.0.1"), Instant.now());
        administrator();
        OsProcess first = start("b1", "");
        Waiting.until(
                "b1 leads", TIMEOUT, () -> usher("role grant agent ou:agents").startsWith("agent"));

        JoinTokenText token = JoinTokenText.parse(usher("token create broker --uses 2"));
        for (String id : List.of("b2", "b3")) {
            Joined joined = new EnrollmentClient(token, directory(id).path())
                    .join(new JoinRequest(id, List.of("127.0.0.1"), Optional.empty()), TIMEOUT);
            start(id, "join: '" + joined.brokers().get(0) + "'\n");
        }
        Waiting.until(
                "three brokers vote and have the keys",
                TIMEOUT,
                () -> usher("cluster status -o json").split("ROLE_SECONDARY", -1).length == 3
                        && AuthorityFiles.areThere(directory("b2"))
                        && AuthorityFiles.areThere(directory("b3")));

        first.kill();
        delete(directory("b1").path());
        delete(folder.resolve("b1"));
        Waiting.until(
                "one of the others leads",
                TIMEOUT,
                () -> usher("pool create office").contains("office"));
        JoinTokenText forHosts = JoinTokenText.parse(usher("token create host --pool office"));
        Joined host = new EnrollmentClient(forHosts, folder.resolve("h1"))
                .join(new JoinRequest("h1", List.of(), Optional.empty()), TIMEOUT);

        assertThat(host.pool()).contains("office");
        assertThat(Files.readString(new TlsDirectory(folder.resolve("h1")).authority()))
                .as("the same authority as ever")
                .isEqualTo(Files.readString(directory("b3").authority()));
        String key = Files.readAllLines(directory("b2").authorityKey()).get(2);
        for (String id : apis.keySet()) {
            assertThat(Files.readString(folder.resolve(id + ".log")))
                    .as("the log of " + id)
                    .isNotEmpty()
                    .doesNotContain(key, forHosts.text(), forHosts.secret().toString());
        }
    }

    private TlsDirectory directory(String broker) {
        return new TlsDirectory(folder.resolve(broker + "-tls"));
    }

    /** As 'usher login' would have it: the first administrator calls from another machine than the first broker. */
    private void administrator() throws Exception {
        TlsDirectory own = new TlsDirectory(folder.resolve("alice"));
        PemFiles.makeDirectory(own.path());
        SiteAuthority.Issued issued = SiteAuthority.in(directory("b1"))
                .orElseThrow()
                .certify(
                        CertificateRequest.key(CertificateRequest.of(OwnKeys.in(own.clientKey()))),
                        new Holder("alice", List.of(SiteAuthority.USERS), List.of()),
                        Purpose.CLIENT,
                        Instant.now());
        PemFiles.replace(own.authority(), issued.authority());
        PemFiles.replace(own.clientCertificate(), issued.certificate());
    }

    private OsProcess start(String id, String more) throws IOException {
        apis.put(id, FreePorts.next(3));
        Path configuration = folder.resolve(id + ".yaml");
        Files.writeString(
                configuration,
                "site: {id: joined}\nbroker: {id: " + id + "}\nstorage: {directory: " + folder.resolve(id)
                        + ", minimum-free: 64MiB}\nsecurity: {administrators: ['cn:alice']}\napi: {listen: '127.0.0.1:"
                        + apis.get(id) + "'}\ntls: {directory: " + directory(id).path() + "}\n"
                        + "election: {least-timeout: 1s, most-timeout: 2s}\n" + more);
        OsProcess process = OsProcess.start(
                id,
                Installation.ofThisBuild()
                        .command(JVM, List.of("server", "--storage-first-start", "--config", "" + configuration)),
                folder.resolve(id + ".log"));
        brokers.add(process);
        return process;
    }

    /** What the command prints, also where it fails. */
    private String usher(String arguments) {
        TlsDirectory own = new TlsDirectory(folder.resolve("alice"));
        Map<String, String> environment = Map.of(
                "USHER_TIMEOUT",
                "30s",
                "USHER_CA",
                own.authority().toString(),
                "USHER_CERT",
                own.clientCertificate().toString(),
                "USHER_KEY",
                own.clientKey().toString(),
                "USHER_SERVER",
                apis.values().stream().map(api -> "127.0.0.1:" + api).collect(Collectors.joining(",")));
        return CommandResult.of(environment, List.of(arguments.split(" "))).output();
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(file);
            }
        }
    }
}
