package io.usher.node.api;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.BrokerAgents.PasswordHosts;
import io.usher.node.api.agent.BrokerAgents.SurveyReply;
import io.usher.node.api.agent.LogonGrpc;
import io.usher.node.api.agent.ShadowGrpc;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.GetAccountGroupsRequest;
import io.usher.proto.v1.GetAccountGroupsResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.LogonServiceGrpc.LogonServiceBlockingStub;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A site with the pools lab and office, whose agents the test plays. */
abstract class SignedInSite {

    static final String PASSWORD = "typed";

    final LocalReplicatedBroker broker = new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    final Calls calls =
            new Calls(broker, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS, () -> Instant.EPOCH);
    final Agents agents = new Agents();
    final List<BrokerAgents> brokers = new CopyOnWriteArrayList<>(List.of(agents));
    final ApiServer server;
    final ManagedChannel channel;
    final LogonServiceBlockingStub logons;

    SignedInSite() throws IOException {
        Authorization door =
                new Authorization(() -> RoleTable.EMPTY, List.of()).withSignIns(calls, certificate -> false);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                door,
                List.of(
                        new LogonGrpc(calls, () -> brokers, door.signIns()),
                        new ShadowGrpc(calls, () -> brokers),
                        new ResourceGrpc(calls)));
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
        logons = LogonServiceGrpc.newBlockingStub(channel);
    }

    @BeforeEach
    void foundSite() {
        broker.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));

        for (String pool : List.of("lab", "office")) {
            broker.apply(new CreatePool(new PoolId(pool), "", PoolSettings.DEFAULTS));
            addHost(pool + "-1", pool);
            publish(pool, Resource.newBuilder().addPools("pools/" + pool));
        }
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
    }

    GetAccountGroupsResponse groups(String signIn, String resource) {
        return logons.getAccountGroups(GetAccountGroupsRequest.newBuilder()
                .setSignInTokenSha256(signIn)
                .setResource("resources/" + resource)
                .build());
    }

    void addHost(String host, String pool) {
        broker.apply(
                new RegisterHost(new HostId(host), new PoolId(pool), "first", host + ":3389", HostSettings.DEFAULTS));
    }

    void publish(String id, Resource.Builder resource) {
        ResourceServiceGrpc.newBlockingStub(channel)
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId(id)
                        .setResource(resource.setKind(Resource.Kind.KIND_DESKTOP))
                        .build());
    }

    /** Returns the hash of its token. */
    String signIn(String user, String host) {
        String sha256 = SignInToken.sha256(SignInToken.create());
        broker.apply(new CreateSignIn(
                sha256,
                new SignInClaims(
                        new UserName(user),
                        List.of(new GroupName("finance")),
                        SignInMethod.HOST_ACCOUNT,
                        "",
                        List.of(),
                        List.of(),
                        Optional.of(new HostId(host)))));
        return sha256;
    }

    boolean isSignedIn(String sha256) {
        return read(view -> view.security().signIn(sha256).isPresent());
    }

    PrepareLogonRequest.Builder logon(String user, String resource) {
        Granted granted = (Granted)
                broker.apply(new AssignSession(new UserName(user), new ResourceId(resource), ClientInfo.UNKNOWN))
                        .reply();
        return PrepareLogonRequest.newBuilder().setSession(Names.of(granted.session()));
    }

    String refusalOf(PrepareLogonRequest.Builder request) {
        return Errors.of(() -> logons.prepareLogon(request.build())).reason();
    }

    CheckPasswordResponse check(String user) {
        return logons.checkPassword(CheckPasswordRequest.newBuilder()
                .setUser(user)
                .setPassword(PASSWORD)
                .build());
    }

    <T> T read(Function<BrokerView, T> query) {
        return calls.open()
                .read(Freshness.STALE, query)
                .toCompletableFuture()
                .join()
                .value();
    }

    static Answer accepted(String account) {
        return outcome(Outcome.OUTCOME_DONE).toBuilder()
                .setPassword(CheckPasswordResponse.newBuilder()
                        .setAccepted(true)
                        .setAccount(account)
                        .addGroups("users"))
                .build();
    }

    static Answer outcome(Outcome outcome) {
        return Answer.newBuilder().setOutcome(outcome).build();
    }

    static final class Agents implements BrokerAgents {
        final Map<String, Answer> answers = new ConcurrentHashMap<>();
        final List<Question> questions = new CopyOnWriteArrayList<>();
        volatile int hostsOfEachPool = 1;
        volatile boolean areAway;

        @Override
        public CompletionStage<List<PasswordHosts>> find(UserName user) {
            return CompletableFuture.completedFuture(Stream.of("lab", "office")
                    .map(pool -> new PasswordHosts(
                            new PoolId(pool),
                            1,
                            1,
                            IntStream.rangeClosed(1, hostsOfEachPool)
                                    .mapToObj(number -> new HostId(pool + "-" + number))
                                    .toList()))
                    .toList());
        }

        @Override
        public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
            questions.add(question);
            return CompletableFuture.completedFuture(
                    Optional.of(answers.getOrDefault(host.value(), outcome(Outcome.OUTCOME_DONE)))
                            .filter(any -> !areAway));
        }

        @Override
        public CompletionStage<List<SurveyReply>> survey(
                List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
            throw new UnsupportedOperationException("logons need no survey");
        }
    }
}
