package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CreateJoinTokenRequest;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListBrokersRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that joined with a token is added by itself, and gets the keys of the site's authority. */
class InvitedBrokerTest {

    private static final ByteString SECRET = ByteString.copyFromUtf8("sixteen random bytes, or so");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void votesWithoutAFurtherCommandAndIssuesCertificates() throws Exception {
        try (EnrollingBroker first = new EnrollingBroker(folder)) {
            TlsDirectory directory = new TlsDirectory(folder.resolve("b2-tls"));
            new EnrollmentClient(token(first), directory.path())
                    .join(new JoinRequest("b2", List.of("127.0.0.1"), Optional.empty()), Duration.ofSeconds(30));
            assertThat(Files.exists(directory.authorityKey())).isFalse();

            try (BrokerNode second =
                    BrokerNode.start(EnrollingBroker.config(folder, "b2", "join: '" + first.address() + "'\n"))) {
                assertThat(second).isNotNull();
                await().atMost(TIMEOUT).until(() -> AuthorityFiles.areThere(directory));
                await().atMost(TIMEOUT).ignoreExceptions().until(() -> brokers(first.administrator()) == 2);
                assertThat(Files.readString(directory.authorityKey()))
                        .isEqualTo(Files.readString(first.own().authorityKey()));
                assertThat(AuditServiceGrpc.newBlockingStub(first.administrator())
                                .listAuditEntries(ListAuditEntriesRequest.getDefaultInstance())
                                .getEntriesList()
                                .toString())
                        .as("who let the broker in")
                        .contains("join-token:");
            }
        }
    }

    private static int brokers(ManagedChannel administrator) {
        return BrokerServiceGrpc.newBlockingStub(administrator)
                .listBrokers(ListBrokersRequest.getDefaultInstance())
                .getBrokersCount();
    }

    private static JoinTokenText token(EnrollingBroker broker) {
        CreateJoinTokenResponse created = EnrollmentServiceGrpc.newBlockingStub(broker.administrator())
                .createJoinToken(CreateJoinTokenRequest.newBuilder()
                        .setJoinToken(JoinToken.newBuilder()
                                .setPurpose(Purpose.PURPOSE_BROKER)
                                .setMaxUses(1))
                        .setSecretSha256(ByteString.copyFrom(
                                Hashing.sha256().hashBytes(SECRET.toByteArray()).asBytes()))
                        .build());
        return new JoinTokenText(
                Purpose.PURPOSE_BROKER,
                created.getSite(),
                List.of(broker.address()),
                created.getAuthoritySha256(),
                created.getJoinToken().getName(),
                SECRET);
    }
}
