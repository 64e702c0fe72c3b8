package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.node.enrollment.RotationFollower;
import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.AwaitedHolder;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc.CertificateAuthorityServiceBlockingStub;
import io.usher.proto.v1.FollowRotationRequest;
import io.usher.proto.v1.GetAuthorityStatusRequest;
import io.usher.proto.v1.Rotation;
import io.usher.proto.v1.Rotation.Phase;
import io.usher.proto.v1.StartRotationRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site whose certificates are older than its records of keys, as after an upgrade, rotates its CA. */
class CaRotationTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path folder = Path.of("");

    /** A program with its files and its connection. */
    private record Client(TlsDirectory files, BrokerConnections connections, String broker) implements AutoCloseable {

        static Client of(EnrollingBroker broker, TlsDirectory files) throws IOException {
            BrokerSecurity security =
                    new BrokerSecurity.MutualTls(files.authority(), files.clientCertificate(), files.clientKey());
            return new Client(
                    files, security.connections("test"), broker.address().toString());
        }

        CertificateAuthorityServiceBlockingStub stub() {
            return CertificateAuthorityServiceGrpc.newBlockingStub(connections.to(broker));
        }

        void ask() {
            var _ = stub().followRotation(FollowRotationRequest.getDefaultInstance());
        }

        void follow() {
            new RotationFollower(files, RotationFollower.over(connections)).tryOnce();
        }

        /** Makes a call with the present certificate, and then does what the site asks for. */
        Rotation followAndLook() {
            Rotation rotation = stub().getAuthorityStatus(GetAuthorityStatusRequest.getDefaultInstance())
                    .getRotation();
            follow();
            return rotation;
        }

        @Override
        public void close() {
            connections.close();
        }
    }

    @Test
    void takesTheKnownHoldersAlongAndNobodyElse() throws Exception {
        try (EnrollingBroker broker = new EnrollingBroker(folder);
                Client alice = Client.of(broker, new TlsDirectory(folder.resolve("certified-alice")));
                Client host = Client.of(broker, broker.certified("h1", SiteAuthority.AGENTS));
                Client stranger = Client.of(broker, broker.certified("mallory", SiteAuthority.USERS));
                Client promoted = Client.of(broker, withAnotherUnit(broker, host.files()))) {
            assertThatThrownBy(() -> alice.stub().startRotation(StartRotationRequest.getDefaultInstance()))
                    .hasMessageContaining("would lock out the caller");
            List.of(alice, host, stranger, promoted).forEach(Client::ask);
            List.of(alice, host).forEach(Client::follow);

            var _ = alice.stub().startRotation(StartRotationRequest.getDefaultInstance());

            await().atMost(TIMEOUT).until(() -> alice.followAndLook().getRenewedCount() == 1);
            assertThat(alice.followAndLook().getWaitingList())
                    .extracting(AwaitedHolder::getId)
                    .containsExactly("h1");
            assertThatThrownBy(stranger::ask).hasMessageContaining("UNAUTHENTICATED");
            assertThatThrownBy(promoted::ask).hasMessageContaining("UNAUTHENTICATED");

            host.follow();

            await().atMost(TIMEOUT).until(() -> alice.followAndLook().getPhase() == Phase.PHASE_DONE);
            assertThat(AuthorityBundle.read(alice.files().authority()).own())
                    .as("a command does not ask again")
                    .hasSize(1);
            host.ask();
            await().atMost(TIMEOUT).until(() -> {
                host.follow();
                return AuthorityBundle.read(host.files().authority()).own().size() == 1;
            });
            handsOutAChangedFileAtOnce(broker.own().authority(), host);
        }
    }

    private static void handsOutAChangedFileAtOnce(Path authority, Client client) throws IOException {
        client.ask();
        String changed = Files.readString(authority) + "\n";

        PemFiles.replace(authority, changed);

        FollowRotationRequest request = FollowRotationRequest.getDefaultInstance();
        assertThat(client.stub().followRotation(request).getAuthority()).isEqualTo(changed);
    }

    /** What somebody makes who has both the old CA's key and that of a host. */
    private TlsDirectory withAnotherUnit(EnrollingBroker broker, TlsDirectory host) throws IOException {
        TlsDirectory forged = new TlsDirectory(Files.createDirectories(folder.resolve("forged")));
        Files.copy(host.clientKey(), forged.clientKey());
        Files.copy(host.authority(), forged.authority());
        Holder holder = new Holder("h1", List.of(SiteAuthority.AGENTS, "admins"), List.of());
        PemFiles.replace(
                forged.clientCertificate(),
                SiteAuthority.in(broker.own())
                        .orElseThrow()
                        .certify(OwnKeys.in(forged.clientKey()).getPublic(), holder, Purpose.CLIENT, Instant.now())
                        .certificate());
        return forged;
    }
}
