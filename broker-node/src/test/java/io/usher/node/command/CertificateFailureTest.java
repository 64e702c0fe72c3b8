package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.usher.node.cli.ExitCode;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user reads when a broker that runs and the command do not take each other's certificates. */
class CertificateFailureTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path folder;

    private final Instant now = Instant.now();
    private final Authority ours = Authority.create("ours", now, DAY);
    private final Authority others = Authority.create("others", now, DAY);
    private final List<Server> servers = new ArrayList<>();

    @BeforeEach
    void issue() throws IOException, GeneralSecurityException {
        PemFiles.write(folder, "ours", ours.credentials());
        PemFiles.write(folder, "others", others.credentials());
        Holder alice = new Holder("alice", List.of("users"), List.of());
        PemFiles.write(folder, "alice", ours.issue(alice, Purpose.CLIENT, now, DAY));
        PemFiles.write(folder, "stranger", others.issue(alice, Purpose.CLIENT, now, DAY));
    }

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void namesTheOptionForTheAuthorityWhenTheBrokerHasAnother() throws IOException, GeneralSecurityException {
        assertThat(list(broker("127.0.0.1", now), "others", "alice"))
                .contains("specify the CA of the broker's certificate with --ca")
                .doesNotContain("a broker is running there");
    }

    @Test
    void saysThatTheBrokerHasAnotherName() throws IOException, GeneralSecurityException {
        assertThat(list(broker("10.9.9.9", now), "ours", "alice"))
                .contains("use a name or address from the certificate of the broker")
                .doesNotContain("a broker is running there");
    }

    @Test
    void saysThatTheCertificateOfTheBrokerIsTooOld() throws IOException, GeneralSecurityException {
        assertThat(list(broker("127.0.0.1", now.minus(DAY.multipliedBy(3))), "ours", "alice"))
                .contains("issue the broker a new certificate")
                .doesNotContain("a broker is running there");
    }

    @Test
    void namesTheOptionsForTheOwnCertificateWhenTheBrokerDoesNotTakeIt() throws IOException, GeneralSecurityException {
        assertThat(list(broker("127.0.0.1", now), "ours", "stranger"))
                .contains("Received fatal alert: certificate_unknown")
                .contains("from a CA that the broker trusts, with --cert and --key")
                .doesNotContain("a broker is running there");
    }

    /** As brokers have it. */
    @Test
    void takesAFileOfAuthoritiesWithAListOfRevokedCertificates() throws IOException, GeneralSecurityException {
        RevocationList list = RevocationList.of(folder, "ours");
        list.add(PemFiles.readCertificates(folder.resolve("alice.crt")), now);
        Files.copy(folder.resolve("ours.crt"), folder.resolve("listed.crt"));
        list.appendTo(folder.resolve("listed.crt"));

        assertThat(list(broker("127.0.0.1", now), "listed", "stranger"))
                .contains("Received fatal alert: certificate_unknown");
    }

    @Test
    void doesNotTalkToWhoeverHasTheStolenKeyOfABroker() throws IOException, GeneralSecurityException {
        Server broker = broker("127.0.0.1", now);
        RevocationList list = RevocationList.of(folder, "ours");
        list.add(PemFiles.readCertificates(folder.resolve("b1.crt")), now);
        Files.copy(folder.resolve("ours.crt"), folder.resolve("listed.crt"));
        list.appendTo(folder.resolve("listed.crt"));

        assertThat(list(broker, "listed", "alice"))
                .contains("the certificate of CN=b1, OU=brokers")
                .contains("was revoked")
                .contains("the key of this broker may have been stolen")
                .doesNotContain("a broker is running there");
    }

    @Test
    void saysThatTheBrokerSpeaksNoTls() {
        try (FakeBroker plain = new FakeBroker()) {
            Run run = Run.of("pool", "list", "--server=" + plain.address(), "--ca=" + folder.resolve("ours.crt"));

            assertThat(run.err())
                    .contains("not an SSL/TLS record; the broker does not use TLS: omit --ca")
                    .doesNotContain("a broker is running there");
        }
    }

    private String list(Server broker, String authority, String caller) {
        Run run = Run.of(
                "pool",
                "list",
                "--server=127.0.0.1:" + broker.getPort(),
                "--ca=" + folder.resolve(authority + ".crt"),
                "--cert=" + folder.resolve(caller + ".crt"),
                "--key=" + folder.resolve(caller + ".key"));
        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        return run.err();
    }

    private Server broker(String address, Instant issued) throws IOException, GeneralSecurityException {
        Holder holder = new Holder("b1", List.of("brokers"), List.of(address));
        PemFiles.write(folder, "b1", ours.issue(holder, Purpose.SERVER, issued, DAY));
        Server server = Grpc.newServerBuilderForPort(
                        0,
                        TlsServerCredentials.newBuilder()
                                .keyManager(
                                        folder.resolve("b1.crt").toFile(),
                                        folder.resolve("b1.key").toFile())
                                .trustManager(folder.resolve("ours.crt").toFile())
                                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                                .build())
                .build()
                .start();
        servers.add(server);
        return server;
    }
}
