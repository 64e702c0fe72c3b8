package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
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
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc.RoleServiceBlockingStub;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that has just started judges by the role table of its last snapshot, and knows that it may be old. */
class OldRoleTableTest {

    private static final IdentityPattern ALICE = new IdentityPattern("cn:alice");
    private static final RoleTable ADMINISTRATOR =
            RoleTable.EMPTY.with(new RoleGrant(ALICE, Role.ADMIN, new LogPosition(1, 0)));

    @TempDir
    private Path directory = Path.of("");

    private final ApiFixture api = new ApiFixture().furnish();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private volatile RoleTable table = RoleTable.EMPTY;
    private volatile boolean hasCaughtUp;

    @BeforeEach
    void makeCertificates() throws IOException {
        Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "authority", authority.credentials());
        issue(authority, new Holder("broker", List.of(), List.of("localhost")), Purpose.SERVER);
        issue(authority, new Holder("alice", List.of(), List.of()), Purpose.CLIENT);
    }

    private void issue(Authority authority, Holder holder, Purpose purpose) throws IOException {
        PemFiles.write(
                directory, holder.commonName(), authority.issue(holder, purpose, Instant.now(), Duration.ofDays(1)));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    @AfterEach
    @SuppressWarnings("try")
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        api.close();
    }

    @Test
    void refusesNobodyForGoodUntilItHasCaughtUp() throws Exception {
        RoleServiceBlockingStub alice = alice(List.of());

        Errors early = Errors.of(() -> list(alice));
        assertThat(early.reason()).isEqualTo("NOT_READY");
        assertThat(early.retry()).isPresent();

        hasCaughtUp = true;
        assertThat(Errors.of(() -> list(alice)).reason()).isEqualTo("PERMISSION_DENIED");
        table = ADMINISTRATOR;
        list(alice);
    }

    @Test
    void letsAnAdministratorOfTheOldTableLookAndChangeNothing() throws Exception {
        RoleServiceBlockingStub alice = alice(List.of());
        table = ADMINISTRATOR;

        list(alice);
        assertThat(Errors.of(() -> grant(alice)).reason()).isEqualTo("NOT_READY");

        hasCaughtUp = true;
        grant(alice);
        table = RoleTable.EMPTY;
        assertThat(Errors.of(() -> grant(alice)).reason()).isEqualTo("PERMISSION_DENIED");
    }

    @Test
    void whoTheConfigurationNamesNeedsNoTable() throws Exception {
        RoleServiceBlockingStub alice = alice(List.of(ALICE));

        list(alice);
        grant(alice);
    }

    private static void list(RoleServiceBlockingStub caller) {
        var _ = caller.withDeadlineAfter(20, TimeUnit.SECONDS)
                .listRoleGrants(ListRoleGrantsRequest.getDefaultInstance());
    }

    private static void grant(RoleServiceBlockingStub caller) {
        var _ = caller.withDeadlineAfter(20, TimeUnit.SECONDS)
                .grantRole(GrantRoleRequest.newBuilder()
                        .setIdentity("cn:bob")
                        .setRole(io.usher.proto.v1.Role.ROLE_AUDITOR)
                        .build());
    }

    /** Calls of alice to a broker that has just started. */
    private RoleServiceBlockingStub alice(List<IdentityPattern> administrators) throws IOException {
        Tls tls = new Tls(file("broker.crt"), file("broker.key"), Optional.of(file("authority.crt")));
        ApiServer server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.of(tls), 1 << 20),
                new Health(),
                new Authorization(() -> table, administrators, Optional.empty(), () -> hasCaughtUp, session -> false),
                List.of(new RoleGrpc(api.calls)));
        opened.add(server);
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "localhost",
                        server.port(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(file("authority.crt").toFile())
                                .keyManager(
                                        file("alice.crt").toFile(),
                                        file("alice.key").toFile())
                                .build())
                .build();
        opened.add(0, channel::shutdownNow);
        return RoleServiceGrpc.newBlockingStub(channel);
    }
}
