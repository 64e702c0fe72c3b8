package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.client.ChannelSettings;
import io.usher.core.command.FoundSite;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.web.OutboundProxy;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Bearer tokens of an issuer at a site that requires a second factor. */
class TokenFactorTest {

    @Test
    void aTokenCountsOnlyWithAClaimOfASecondFactor() throws Exception {
        LocalReplicatedBroker broker = new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
        broker.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        Calls calls = new Calls(broker, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        AtomicBoolean hasCaughtUp = new AtomicBoolean(true);
        try (LocalIssuer issuer = new LocalIssuer();
                OidcTokens tokens = OidcTokens.start(
                        new OidcSettings(
                                issuer.uri(), LocalIssuer.AUDIENCE, Optional.empty(), "preferred_username", "groups"),
                        Clock.systemUTC(),
                        OutboundProxy.DIRECT);
                ApiServer server = ApiServer.start(
                        new ApiServerSettings(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                        new Health(),
                        new Authorization(
                                        () -> RoleTable.EMPTY,
                                        List.of(),
                                        Optional.of(tokens),
                                        hasCaughtUp::get,
                                        session -> false)
                                .withSignIns(calls, certificate -> false),
                        List.of(new RoleGrpc(calls)))) {
            String password = issuer.tokenWith("amr", List.of("pwd"));
            await().ignoreExceptions().until(() -> whoIs(server, password).equals("oidc:anna"));

            hasCaughtUp.set(false);
            assertThat(Errors.of(() -> whoIs(server, password)).reason())
                    .as("while the policy may be that of an old snapshot")
                    .isEqualTo("NOT_READY");
            hasCaughtUp.set(true);
            SecondFactorPolicy policy =
                    new SecondFactorPolicy(true, Optional.empty(), List.of(), List.of("amr=mfa", "acr=gold"));
            broker.apply(new UpdateSecuritySettings(Optional.empty(), SecuritySettings.DEFAULTS.with(policy)));

            assertThat(Errors.of(() -> whoIs(server, password)).message()).contains("security.second-factor-claims");
            assertThat(Errors.of(() -> whoIs(server, issuer.tokenWith("amr", 7)))
                            .reason())
                    .isEqualTo("UNAUTHENTICATED");
            assertThat(whoIs(server, issuer.tokenWith("amr", List.of("pwd", "mfa"))))
                    .isEqualTo("oidc:anna");
            assertThat(whoIs(server, issuer.tokenWith("acr", "gold"))).isEqualTo("oidc:anna");
        }
    }

    private static String whoIs(ApiServer server, String token) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
        try {
            return RoleServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(ChannelSettings.token(() -> token))
                    .getCaller(GetCallerRequest.getDefaultInstance())
                    .getCaller()
                    .getIdentity();
        } finally {
            channel.shutdownNow();
        }
    }
}
