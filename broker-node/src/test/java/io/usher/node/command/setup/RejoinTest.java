package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.EnrollingBroker;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.Run;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts without systemd join a site again, and leave it. Each join stops where a service has to start. */
class RejoinTest {
    private static final String XRDP = "[Globals]\nport=3389\n";

    @TempDir
    private static Path folder = Path.of("");

    private static EnrollingBroker broker;

    @TempDir
    private Path root;

    @BeforeAll
    static void start() throws Exception {
        broker = new EnrollingBroker(folder);
        TlsDirectory alice = broker.certified("alice", SiteAuthority.USERS);
        administer("login " + broker.address() + " --ca " + alice.authority() + " --cert " + alice.clientCertificate()
                + " --key " + alice.clientKey());

        administer("pool create office");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void onlyANewTokenEnrollsAHealthyHostAgain() throws Exception {
        String token = join("h1");
        String certificate = Files.readString(files().clientCertificate());
        String key = Files.readString(files().clientKey());

        assertThat(here("host join " + token + " --id h1").out()).startsWith("as is  join site");
        assertThat(files().clientCertificate()).hasContent(certificate);

        assertThat(here("host join " + token() + " --id h1").out()).startsWith("done   join site");
        assertThat(files().clientCertificate()).content().isNotEqualTo(certificate);
        assertThat(files().clientKey()).hasContent(key);
    }

    @Test
    void aRevokedHostGetsANewKeyAndKeepsItsNameAndConfiguration() throws Exception {
        join("h2");
        Path configuration = root.resolve("etc/usher/agent.yaml");
        String edited = Files.readString(configuration) + "# by hand\n";
        Files.writeString(configuration, edited);
        String key = Files.readString(files().clientKey());
        administer("certificate revoke host h2 --yes");
        String token = token();
        // As a mail program wraps it and a shell splits it.
        String pasted = "\u201c" + token.substring(0, 2) + " " + token.substring(2) + "\u201d";

        assertThat(here("host join " + pasted).out()).startsWith("done   join site bremen again as host h2");
        assertThat(here("host join " + token).out()).startsWith("as is  join site bremen again as host h2");

        assertThat(identity()).isEqualTo("cn:h2");
        assertThat(files().clientKey()).content().isNotEqualTo(key);
        assertThat(configuration).hasContent(edited);
    }

    @Test
    void anExpiredHostNeedsNoRevocationFirst() throws Exception {
        join("h3");
        certify("h3", broker.own(), Instant.now().minus(Duration.ofDays(100)));

        assertThat(here("host join " + token()).out()).startsWith("done   join site bremen again as host h3");
        assertThat(identity()).isEqualTo("cn:h3");
    }

    @Test
    void aHostThatHasMissedARotationOfTheCaJoinsAgain() throws Exception {
        join("h4");
        TlsDirectory former = new TlsDirectory(root.resolve("former"));
        SiteAuthority.found(former, "bremen", "b1", List.of("127.0.0.1"), Instant.now());
        certify("h4", former, Instant.now());

        assertThat(here("host join " + token()).out()).startsWith("done   join site bremen again as host h4");
        assertThat(identity()).isEqualTo("cn:h4");
    }

    @Test
    void aRevokedHostLeaves() throws Exception {
        join("h5");
        administer("certificate revoke host h5 --yes");

        Run left = here("host leave --yes");

        assertThat(left.code()).as(left.err()).isEqualTo(ExitCode.DONE);
        assertThat(left.out()).contains("'usher host remove h5'", "restart it");
        assertThat(root.resolve("etc/xrdp/xrdp.ini")).hasContent(XRDP);
        assertThat(files().path()).doesNotExist();
    }

    @Test
    void aHostWithADamagedKeyLeaves() throws Exception {
        join("h6");
        Files.writeString(files().clientKey(), "");

        assertThat(here("host leave --yes").out()).contains("'usher host remove h6'", "no longer a host");
    }

    /** A broker renews its own certificates, however long it was off. */
    @Test
    void aBrokerWithExpiredCertificatesServesAgain() throws Exception {
        Instant longAgo = Instant.now().minus(Duration.ofDays(200));
        try (EnrollingBroker old = new EnrollingBroker(root, longAgo)) {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(PemFiles.readCertificates(old.own().peerCertificate())
                                            .get(0)
                                            .getNotAfter())
                                    .isInTheFuture());
        }
    }

    private String join(String id) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("etc/xrdp")).resolve("xrdp.ini"), XRDP);
        String token = token();
        assertThat(here("host join " + token + " --id " + id).out()).startsWith("done   join site");
        return token;
    }

    private void certify(String id, TlsDirectory authority, Instant issued) throws IOException {
        SiteAuthority.Issued old = SiteAuthority.in(authority)
                .orElseThrow()
                .certify(
                        OwnKeys.in(files().clientKey()).getPublic(),
                        new Holder(id, List.of(SiteAuthority.AGENTS), List.of()),
                        Purpose.CLIENT,
                        issued);
        PemFiles.replace(files().clientCertificate(), old.certificate());
        PemFiles.replace(files().authority(), old.authority());
    }

    private TlsDirectory files() {
        return new TlsDirectory(root.resolve("var/lib/usher-agent"));
    }

    private String identity() throws IOException {
        return RoleServiceGrpc.newBlockingStub(broker.connect(files().path()))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller()
                .getIdentity();
    }

    private Run here(String command) {
        return Run.in(Map.of(), (command + " --root " + root).split(" "));
    }

    private static String token() {
        return administer("token create host --pool office -o name").strip();
    }

    private static String administer(String command) {
        Run run = Run.in(Map.of("HOME", folder.resolve("home").toString()), (command + " --timeout 60s").split(" "));
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run.out();
    }
}
