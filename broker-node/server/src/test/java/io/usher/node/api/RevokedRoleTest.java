package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.BlockingClientCall;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.proto.v1.WatchHostsResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever loses a role loses the streams that it opened, too. */
class RevokedRoleTest {

    private static final RoleGrant AUDITOR = grant(Role.AUDITOR);
    private static final RoleGrant AGENT = grant(Role.AGENT);

    @TempDir
    private Path directory = Path.of("");

    private final ApiFixture api = new ApiFixture().furnish();
    private volatile RoleTable table = RoleTable.EMPTY.with(AUDITOR).with(AGENT);
    private ApiServer server;
    private ManagedChannel channel;

    private static RoleGrant grant(Role role) {
        return new RoleGrant(new IdentityPattern("cn:h1"), role, new LogPosition(1, 0));
    }

    @BeforeEach
    void connect() throws IOException {
        Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "authority", authority.credentials());
        issue(authority, new Holder("broker", List.of(), List.of("localhost")), Purpose.SERVER);
        issue(authority, new Holder("h1", List.of(), List.of()), Purpose.CLIENT);
        Tls tls = new Tls(file("broker.crt"), file("broker.key"), Optional.of(file("authority.crt")));
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.of(tls), 1 << 20),
                new Health(),
                new Authorization(() -> table, List.of()),
                List.of(
                        new HostGrpc(api.calls, api.watches),
                        api.agents,
                        new SessionGrpc(api.calls, new Tickets(api.key, Runnable::run), api.watches)));
        channel = Grpc.newChannelBuilderForAddress(
                        "localhost",
                        server.port(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(file("authority.crt").toFile())
                                .keyManager(
                                        file("h1.crt").toFile(), file("h1.key").toFile())
                                .build())
                .build();
    }

    private void issue(Authority authority, Holder holder, Purpose purpose) throws IOException {
        PemFiles.write(
                directory, holder.commonName(), authority.issue(holder, purpose, Instant.now(), Duration.ofDays(1)));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
        api.close();
    }

    @Test
    void endsAWatchBeforeItTellsAnythingMore() {
        Iterator<WatchHostsResponse> watch = HostServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .watchHosts(WatchHostsRequest.getDefaultInstance());
        assertThat(watch.next().getInitial()).isTrue();
        assertThat(watch.next().getInitial()).isFalse();
        table = table.without(AGENT);
        api.addHost("h2");
        assertThat(watch.next().getEvents(0).getHost().getName()).isEqualTo("hosts/h2");

        table = table.without(AUDITOR);
        api.addHost("h3");

        Errors denied = Errors.of(watch::hasNext);
        assertThat(denied.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(denied.message())
                .startsWith("HostService/WatchHosts needs one of these roles: admin or operator or auditor;"
                        + " found cn:h1 with no role");
    }

    @Test
    void checksEachAssignmentOfAStreamByTheRolesOfThatMoment() throws Exception {
        table = table.with(grant(Role.GATEWAY)).with(grant(Role.CLIENT));
        var stream = AssignmentServiceGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .streamAssignments();
        stream.write(assignmentOf("alice"));
        assertThat(stream.read().hasResponse()).isTrue();

        table = table.without(grant(Role.GATEWAY));
        stream.write(assignmentOf("bob"));
        assertThat(stream.read().getError().getMessage()).contains("a client can act only for its own user");
        stream.write(assignmentOf("h1"));
        assertThat(stream.read().hasResponse()).isTrue();

        table = table.without(grant(Role.CLIENT));
        stream.write(assignmentOf("h1"));
        assertThat(Errors.of(catchThrowable(stream::read)).code()).isEqualTo(Code.PERMISSION_DENIED);
    }

    static StreamAssignmentsRequest assignmentOf(String user) {
        return StreamAssignmentsRequest.newBuilder()
                .setRequest(AssignSessionRequest.newBuilder().setUser(user).setResource("resources/desk"))
                .build();
    }

    @Test
    void endsTheStreamOfAnAgentBeforeItIsHeardAgain() throws Exception {
        BlockingClientCall<ConnectRequest, ConnectResponse> agent = AgentServiceGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .connect();
        agent.write(FakeAgent.registration("h1", "pools/office", "agent-h1"));
        assertThat(agent.read().hasRegistered()).isTrue();
        int before = api.broker.linearizableReads();

        table = table.without(AGENT);
        agent.write(FakeAgent.registration("h1", "pools/office", "agent-h1"));

        assertThat(Errors.of(catchThrowable(agent::read)).code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(api.broker.linearizableReads()).isEqualTo(before);
    }
}
