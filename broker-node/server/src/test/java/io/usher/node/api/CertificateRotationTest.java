package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates are replaced while a broker serves: no restart, and no call that fails. */
class CertificateRotationTest {

    @TempDir
    private Path directory = Path.of("");

    private Authority first;
    private Authority second;
    private ApiServer server;
    private ManagedChannel open;

    @BeforeEach
    void begin() throws IOException {
        first = Authority.create("first", Instant.now(), Duration.ofDays(1));
        second = Authority.create("second", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "first", first.credentials());
        PemFiles.write(directory, "second", second.credentials());
        issue(first, "broker", Purpose.SERVER);
        issue(second, "new-broker", Purpose.SERVER);
        issue(first, "alice", Purpose.CLIENT);
        issue(second, "new-alice", Purpose.CLIENT);
        Files.copy(path("first.crt"), path("trusted.crt"));
        ApiServerSettings settings = new ApiServerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.of(new Tls(path("broker.crt"), path("broker.key"), Optional.of(path("trusted.crt")))),
                1 << 20);
        server = ApiServer.start(
                settings,
                new Health(),
                new Authorization(
                        () -> RoleTable.EMPTY,
                        List.of(new IdentityPattern("cn:*")),
                        Optional.empty(),
                        () -> true,
                        ReloadedTls.trust(path("trusted.crt"))::isRevoked),
                List.of());
        open = channel("first.crt", "alice");
        check(open);
    }

    @AfterEach
    void close() {
        open.shutdownNow();
        server.close();
    }

    private Path path(String name) {
        return directory.resolve(name);
    }

    private void issue(Authority authority, String name, Purpose purpose) throws IOException {
        Holder holder = new Holder(name, List.of(), purpose == Purpose.SERVER ? List.of("localhost") : List.of());
        PemFiles.write(directory, name, authority.issue(holder, purpose, Instant.now(), Duration.ofDays(1)));
    }

    private void replace(String file, String by) throws IOException {
        Path next = Files.copy(path(by), path("next"), StandardCopyOption.REPLACE_EXISTING);
        Files.move(next, path(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Adds a list with this certificate to a file of authorities. */
    private void revoke(String name, String trusted) throws IOException {
        RevocationList list = RevocationList.of(directory, "first");
        list.add(PemFiles.readCertificates(path(name + ".crt")), Instant.now());
        list.appendTo(path(trusted));
    }

    private ManagedChannel channel(String authority, String client) throws IOException {
        return Grpc.newChannelBuilderForAddress(
                        "localhost",
                        server.port(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(path(authority).toFile())
                                .keyManager(
                                        path(client + ".crt").toFile(),
                                        path(client + ".key").toFile())
                                .build())
                .build();
    }

    private static void check(ManagedChannel channel) {
        var _ = HealthGrpc.newBlockingStub(channel)
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .check(HealthCheckRequest.getDefaultInstance());
    }

    /** Whether somebody who comes anew, and trusts one authority, is served. */
    private boolean isServed(String authority, String client) throws IOException {
        ManagedChannel channel = channel(authority, client);
        try {
            check(channel);
            // Whoever has come before goes on, whatever happens to those who come.
            check(open);
            return true;
        } catch (StatusRuntimeException e) {
            check(open);
            return false;
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aNewCertificateCountsForNewConnectionsAndOpenOnesGoOn() throws IOException {
        assertThat(isServed("second.crt", "alice")).isFalse();

        replace("broker.key", "new-broker.key");
        replace("broker.crt", "new-broker.crt");

        await().pollDelay(Duration.ZERO).until(() -> isServed("second.crt", "alice"));
        assertThat(isServed("first.crt", "alice")).isFalse();
    }

    @Test
    void aKeyWithoutItsCertificateIsNotTakenAndNobodyNotices() throws IOException {
        replace("broker.key", "new-broker.key");

        // Longer than it takes to look at the files.
        await().during(Duration.ofMillis(1_500)).until(() -> isServed("first.crt", "alice"));
        replace("broker.crt", "new-broker.crt");
        await().until(() -> isServed("second.crt", "alice"));
    }

    @Test
    void anotherAuthorityOfClientsIsTrustedWhileTheFirstOneStillIs() throws IOException {
        assertThat(isServed("first.crt", "new-alice")).isFalse();

        Files.writeString(path("both.crt"), Files.readString(path("first.crt")) + Files.readString(path("second.crt")));
        replace("trusted.crt", "both.crt");

        await().until(() -> isServed("first.crt", "new-alice"));
        assertThat(isServed("first.crt", "alice")).isTrue();
        replace("trusted.crt", "second.crt");
        await().until(() -> !isServed("first.crt", "alice"));
    }

    @Test
    void whoeverHasARevokedCertificateIsShutOutAndNobodyElse() throws IOException {
        issue(first, "thief", Purpose.CLIENT);
        assertThat(isServed("first.crt", "thief")).isTrue();

        revoke("thief", "trusted.crt");

        await().until(() -> !isServed("first.crt", "thief"));
        assertThat(isServed("first.crt", "alice")).isTrue();
    }

    @Test
    void anOpenConnectionAndWhatIsLeftOfItAreNoUseOnceTheCertificateIsRevoked() throws IOException {
        issue(first, "thief", Purpose.CLIENT);
        ManagedChannel thief = channel("first.crt", "thief");
        check(thief);
        AtomicReference<Status.Code> end = new AtomicReference<>(Status.Code.OK);
        StreamObserver<ServerReflectionRequest> stream =
                ServerReflectionGrpc.newStub(thief).serverReflectionInfo(new Ending(end));
        stream.onNext(ServerReflectionRequest.getDefaultInstance());

        revoke("thief", "trusted.crt");

        await().until(() -> outcome(thief) == Status.Code.UNAUTHENTICATED);
        stream.onNext(ServerReflectionRequest.getDefaultInstance());
        await().until(() -> end.get() == Status.Code.UNAUTHENTICATED);
        // The next connection could begin with the TLS session of the first, without a certificate.
        await().until(() -> {
            thief.enterIdle();
            return outcome(thief) == Status.Code.UNAVAILABLE;
        });
        check(open);
        thief.shutdownNow();
    }

    /** Tells how a stream ended. */
    private record Ending(AtomicReference<Status.Code> end) implements StreamObserver<ServerReflectionResponse> {

        @Override
        public void onNext(ServerReflectionResponse response) {
            // Whatever it says.
        }

        @Override
        public void onError(Throwable failure) {
            end.set(Status.fromThrowable(failure).getCode());
        }

        @Override
        public void onCompleted() {
            end.set(Status.Code.CANCELLED);
        }
    }

    private static Status.Code outcome(ManagedChannel channel) {
        try {
            check(channel);
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void anAgentWhoseCertificateWasRevokedComesAgainByItselfWithANewOne() throws IOException {
        issue(first, "agent", Purpose.CLIENT);
        issue(first, "new-agent", Purpose.CLIENT);
        try (BrokerConnections agent = agent("first.crt")) {
            String broker = "localhost:" + server.port();
            assertThat(outcome(agent.to(broker))).isEqualTo(Status.Code.OK);
            revoke("agent", "trusted.crt");
            await().until(() -> outcome(agent.to(broker)) == Status.Code.UNAUTHENTICATED);

            replace("agent.key", "new-agent.key");
            replace("agent.crt", "new-agent.crt");

            await().until(() -> outcome(agent.to(broker)) == Status.Code.OK);
        }
    }

    @Test
    void anAgentHearsNothingMoreFromABrokerWhoseCertificateWasRevokedUntilItHasANewOne() throws IOException {
        issue(first, "agent", Purpose.CLIENT);
        issue(first, "next-broker", Purpose.SERVER);
        Files.copy(path("first.crt"), path("agent-trusts.crt"));
        try (BrokerConnections agent = agent("agent-trusts.crt")) {
            String broker = "localhost:" + server.port();
            assertThat(outcome(agent.to(broker))).isEqualTo(Status.Code.OK);

            revoke("broker", "agent-trusts.crt");

            await().until(() -> outcome(agent.to(broker)) == Status.Code.UNAVAILABLE);
            replace("broker.key", "next-broker.key");
            replace("broker.crt", "next-broker.crt");
            await().until(() -> outcome(agent.to(broker)) == Status.Code.OK);
        }
    }

    private BrokerConnections agent(String authorities) throws IOException {
        return new BrokerSecurity.MutualTls(path(authorities), path("agent.crt"), path("agent.key"))
                .connections("test");
    }
}
