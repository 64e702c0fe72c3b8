package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.BearerToken;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.web.OutboundProxy;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.proto.v1.WatchHostsResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream is open for no longer than the token that opened it is good. */
class ExpiredTokenTest {

    private static final RoleTable TABLE =
            RoleTable.EMPTY.with(new RoleGrant(new IdentityPattern("oidc:alice"), Role.ADMIN, new LogPosition(1, 0)));

    private final ApiFixture api = new ApiFixture().furnish();
    private final FastClock clock = new FastClock();
    private LocalIssuer issuer;
    private OidcTokens tokens;
    private ApiServer server;
    private ManagedChannel channel;

    /** Can be put ahead of the time. */
    private static final class FastClock extends Clock {

        private volatile Duration ahead = Duration.ZERO;

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("nobody asks for a zone");
        }

        @Override
        public Instant instant() {
            return Instant.now().plus(ahead);
        }
    }

    @BeforeEach
    void connect() throws Exception {
        issuer = new LocalIssuer();
        tokens = OidcTokens.start(
                new OidcSettings(issuer.uri(), LocalIssuer.AUDIENCE, Optional.empty(), "preferred_username", "groups"),
                clock,
                OutboundProxy.DIRECT);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                new Authorization(() -> TABLE, List.of(), Optional.of(tokens)),
                List.of(
                        new HostGrpc(api.calls, api.watches),
                        new SessionGrpc(api.calls, new Tickets(api.key, Runnable::run), api.watches)));
        channel = Grpc.newChannelBuilderForAddress("localhost", server.port(), InsecureChannelCredentials.create())
                .build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
        tokens.close();
        issuer.close();
        api.close();
    }

    @Test
    void endsAWatchBeforeItTellsAnythingMore() throws Exception {
        // Good for five minutes.
        String token = issuer.token("alice");
        await().ignoreExceptions().until(() -> tokens.holder(token).user().equals("alice"));
        Iterator<WatchHostsResponse> watch = watch(token);
        assertThat(watch.next().getInitial()).isTrue();
        assertThat(watch.next().getInitial()).isFalse();

        clock.ahead = Duration.ofMinutes(5).plusSeconds(5);
        api.addHost("h2");
        assertThat(watch.next().getEvents(0).getHost().getName())
                .as("clocks may differ by a minute")
                .isEqualTo("hosts/h2");

        clock.ahead = Duration.ofMinutes(6);
        api.addHost("h3");
        Errors ended = Errors.of(watch::hasNext);
        assertThat(ended.code()).isEqualTo(Code.UNAUTHENTICATED);
        assertThat(ended.message()).contains("the token presented at the start of the call has expired");
    }

    @Test
    void endsAStreamOfAssignmentsBeforeItAssignsAnythingMore() throws Exception {
        String token = issuer.token("alice");
        await().ignoreExceptions().until(() -> tokens.holder(token).user().equals("alice"));
        var stream = AssignmentServiceGrpc.newBlockingV2Stub(as(token))
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .streamAssignments();
        stream.write(RevokedRoleTest.assignmentOf("alice"));
        assertThat(stream.read().hasResponse()).isTrue();

        clock.ahead = Duration.ofMinutes(7);
        stream.write(RevokedRoleTest.assignmentOf("bob"));

        assertThat(Errors.of(catchThrowable(stream::read)).code()).isEqualTo(Code.UNAUTHENTICATED);
        assertThat(api.sessions()
                        .listSessions(ListSessionsRequest.getDefaultInstance())
                        .getSessionsCount())
                .isOne();
    }

    private Channel as(String token) {
        Metadata headers = new Metadata();
        headers.put(BearerToken.AUTHORIZATION, "Bearer " + token);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private Iterator<WatchHostsResponse> watch(String token) {
        return HostServiceGrpc.newBlockingStub(as(token))
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .watchHosts(WatchHostsRequest.getDefaultInstance());
    }
}
