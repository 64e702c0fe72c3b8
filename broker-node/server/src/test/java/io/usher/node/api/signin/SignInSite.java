package io.usher.node.api.signin;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.core.command.Command;
import io.usher.core.command.FoundSite;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.FakeControl;
import io.usher.node.api.RoleGrpc;
import io.usher.node.api.SampleSignIns;
import io.usher.node.api.SignInGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A site of one broker in memory, whose time a test controls. Its local caller has every role. */
final class SignInSite implements AutoCloseable {
    final LocalReplicatedBroker broker = new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    final List<Command> submitted = new CopyOnWriteArrayList<>();
    final ManagedChannel channel;
    final SignInServiceGrpc.SignInServiceBlockingStub signIns;
    final SignInAttemptServiceGrpc.SignInAttemptServiceBlockingStub attempts;

    private final ApiServer server;

    SignInSite() throws IOException {
        broker.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        Calls calls = new Calls(
                new Recorder(),
                new Headers(new BrokerId("b1"), () -> 1),
                ApiSettings.DEFAULTS,
                () -> Instant.ofEpochMilli(broker.now().epochMillis()));
        Authorization door =
                new Authorization(() -> RoleTable.EMPTY, List.of()).withSignIns(calls, certificate -> false);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                door,
                List.of(
                        new RoleGrpc(calls),
                        new SignInGrpc(calls, door),
                        SampleSignIns.attempts(calls, new FakeControl(broker))));
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
        signIns = SignInServiceGrpc.newBlockingStub(channel);
        attempts = SignInAttemptServiceGrpc.newBlockingStub(channel);
    }

    /** Signs in with the directory, and returns the token. */
    String signIn(String user, String browserSecret) {
        String token = SignInToken.create();
        signIns.createSignIn(CreateSignInRequest.newBuilder()
                .setToken(token)
                .setSignIn(SignIn.newBuilder()
                        .setUser(user)
                        .addGroups("staff")
                        .setMethod(SignIn.Method.METHOD_DIRECTORY)
                        .setClientAddress("192.0.2.1"))
                .setBrowserSecret(browserSecret)
                .setCredential("sealed")
                .build());
        return token;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.close();
    }

    private final class Recorder implements ReplicatedBroker {
        @Override
        public CompletionStage<Committed> submit(Submission submission) {
            submitted.add(submission.command());
            return broker.submit(submission);
        }

        @Override
        public <T> CompletionStage<ReadResult<T>> read(
                Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
            return broker.read(freshness, deadline, query);
        }

        @Override
        public SecondFactorPolicy secondFactorPolicy() {
            return broker.secondFactorPolicy();
        }

        @Override
        public NameForm names() {
            return broker.names();
        }
    }
}
