package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.FoundSite;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.BearerToken;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CallerIdentity;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The token of a sign-in at a broker on loopback that lags behind, or has no primary. */
class SignInFailoverTest {

    private final LocalReplicatedBroker broker =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private final String token = SignInToken.create();
    private final ApiServer server;
    private final ManagedChannel channel;
    private volatile Instant clock = Instant.EPOCH;

    SignInFailoverTest() throws IOException {
        broker.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        Calls calls = new Calls(broker, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS, () -> clock);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()).withSignIns(calls, certificate -> false),
                List.of(new RoleGrpc(calls)));
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
    }

    @Test
    void aBrokerThatHasNotHeardOfASignInCatchesUpFirst() throws Exception {
        broker.hold();
        var asked = RoleServiceGrpc.newFutureStub(showing(token)).getCaller(GetCallerRequest.getDefaultInstance());
        await().until(() -> broker.linearizableReads() > 0);

        signIn();
        broker.release();

        CallerIdentity caller = asked.get(30, TimeUnit.SECONDS).getCaller();
        assertThat(caller.getIdentity()).isEqualTo("user:anna");
        assertThat(caller.getRolesList())
                .as("not those of the local administrator")
                .isEmpty();
    }

    @Test
    void withoutAPrimaryAKnownSignInCountsAndAnUnknownOneIsNotDeclaredOver() {
        signIn();
        broker.fail(Meaning.NO_PRIMARY);

        assertThat(whoIs(token)).isEqualTo("user:anna");
        assertThat(Errors.of(() -> whoIs(SignInToken.create())).code()).isEqualTo(Code.UNAVAILABLE);
    }

    @Test
    void aSignInEndsByTheClockWhileLogTimeStandsStill() {
        signIn();
        Instant end = Instant.ofEpochMilli(broker.now().epochMillis()).plus(Duration.ofHours(12));

        clock = end.minusMillis(1);
        assertThat(whoIs(token)).isEqualTo("user:anna");
        clock = end;
        assertThat(Errors.of(() -> whoIs(token)).code()).isEqualTo(Code.UNAUTHENTICATED);
    }

    private void signIn() {
        broker.apply(new CreateSignIn(
                SignInToken.sha256(token),
                new SignInClaims(new UserName("anna"), List.of(), SignInMethod.DIRECTORY, "", List.of(), List.of())));
    }

    private String whoIs(String shown) {
        return RoleServiceGrpc.newBlockingStub(showing(shown))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller()
                .getIdentity();
    }

    private Channel showing(String shown) {
        Metadata headers = new Metadata();
        headers.put(BearerToken.AUTHORIZATION, "Bearer " + shown);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
