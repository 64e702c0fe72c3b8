package io.usher.node.api;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.command.AdoptDomain;
import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SiteDomain;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.AgentGrpc;
import io.usher.node.api.agent.AgentNotices;
import io.usher.node.api.agent.FailureCauses;
import io.usher.node.api.agent.HostHealthGrpc;
import io.usher.node.api.agent.LocalAgents;
import io.usher.node.api.audit.AuditGrpc;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.gateway.GatewayGrpc;
import io.usher.node.api.gateway.PendingTests;
import io.usher.node.api.history.LoadHistoryGrpc;
import io.usher.node.api.membership.BrokerAddition;
import io.usher.node.api.membership.BrokerGrpc;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.report.UserGrpc;
import io.usher.node.api.security.HostIdentityGrpc;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingSchedule;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.ticket.BrokerKey;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScalingServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The services over an in-process transport, with the real core behind them. Everything runs on the caller's thread.
 */
public final class ApiFixture implements AutoCloseable {

    public final EventFeed feed;
    public final LocalReplicatedBroker broker;
    public final BrokerKey key = BrokerKey.ephemeral();
    public volatile Executor signing = Runnable::run;
    final Calls calls;
    final PendingTests gatewayTests = new PendingTests();
    public final WatchStreams watches;
    final AgentNotices notices;
    final AgentGrpc agents;
    public final ManagedChannel channel;
    /** What a ping is answered; the primary's duties have their own tests. */
    CompletionStage<PingAnswer> pingAnswer =
            CompletableFuture.completedFuture(new PingAnswer.Renewed(new LogTime(5), Duration.ofSeconds(8)));

    FailureCauses causes = (_, _, _) -> Optional.empty();

    final FakeControl control;
    final JoiningBrokers joiningBrokers = new JoiningBrokers();
    /** What is passed on to another broker. */
    PrimaryCalls.Forwarder forwarder = FakeControl.NOBODY;

    private volatile Optional<Caller> caller = Optional.empty();
    final SampleRecord record = new SampleRecord();
    final LoadHistoryGrpc history;
    private final WhatIfGrpc whatIf;
    private final BackupGrpc backup;
    final AssignmentWatches waiting;
    private final Server server;

    public ApiFixture() {
        this(FeedLimits.DEFAULTS);
    }

    public ApiFixture(FeedLimits limits) {
        feed = new EventFeed(limits, Runnable::run);
        broker = new LocalReplicatedBroker(feed);
        ApiSettings settings = new ApiSettings(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(1));
        calls = new Calls(broker, new Headers(new BrokerId("b1"), () -> 7), settings);
        watches = new WatchStreams(calls, feed, Runnable::run);
        notices = new AgentNotices(calls, feed);
        agents = new AgentGrpc(
                calls,
                new AgentGrpc.Collaborators(
                        (ping, deadline) -> pingAnswer,
                        new PingSchedule(Duration.ofSeconds(1)),
                        notices,
                        (view, host, resource) -> causes.of(view, host, resource)));
        history = new LoadHistoryGrpc(calls);
        whatIf = new WhatIfGrpc(calls);
        backup = new BackupGrpc(calls);
        waiting = new AssignmentWatches(calls, tickets());
        control = new FakeControl(broker);
        String name = InProcessServerBuilder.generateName();
        server = serve(name);
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    private Server serve(String name) {
        PrimaryCalls primary = new PrimaryCalls(control, new ImmediateForwarder());
        return start(InProcessServerBuilder.forName(name)
                .directExecutor()
                .intercept(new AsSomebody())
                .intercept(new Authorization(() -> RoleTable.EMPTY, List.of()))
                .addService(new SiteGrpc(
                        calls,
                        new SiteUpgrade(
                                primary,
                                new SupportedLevels(new BrokerId("b1"), "0.2.0", control),
                                FakeControl::savedBackup)))
                .addService(new RoleGrpc(calls))
                .addService(SampleCluster.service(calls, control))
                .addService(SampleAuthority.service(calls))
                .addService(SampleAuthority.rotation(calls))
                .addService(SampleSignIns.service(calls))
                .addService(SampleSignIns.secondFactors(calls))
                .addService(SampleSignIns.attempts(calls, control))
                .addService(new AuditGrpc(calls))
                .addService(record.service(calls, broker))
                .addService(
                        new BrokerGrpc(calls, watches, primary, new BrokerAddition(control, joiningBrokers), control))
                .addService(new PoolGrpc(calls))
                .addService(new ScheduleGrpc(calls))
                .addService(new NotificationGrpc(calls))
                .addService(new ResourceGrpc(calls))
                .addService(new FolderGrpc(calls))
                .addService(new GatewayGrpc(calls))
                .addService(SampleAuthority.sharedAddress(calls))
                .addService(new HostGrpc(calls, watches))
                .addService(new SessionGrpc(calls, tickets(), watches))
                .addService(new HostIdentityGrpc(calls))
                .addService(SampleConfig.forGateways(calls, broker, gatewayTests))
                .addService(new HostHealthGrpc(calls, () -> List.of(new LocalAgents(calls, notices))))
                .addService(new QueueGrpc(calls, waiting))
                .addService(new ActionGrpc(calls))
                .addService(new ScalingGrpc(calls, watches))
                .addService(new BindingGrpc(calls))
                .addService(new UserGrpc(calls))
                .addService(new DecisionGrpc(calls))
                .addService(SampleConfig.service(calls, broker))
                .addService(new SettingsGrpc(
                        calls, SampleConfig.service(calls, broker).updates()))
                .addService(history)
                .addService(whatIf)
                .addService(backup)
                .addService(agents)
                .build());
    }

    /** From now on calls are made by somebody whom no certificate tells. */
    void actAs(Caller somebody) {
        caller = Optional.of(somebody);
    }

    private final class AsSomebody implements ServerInterceptor {

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            Context context = caller.map(somebody -> Context.current().withValue(Caller.KEY, somebody))
                    .orElseGet(Context::current);
            return Contexts.interceptCall(context, call, headers, next);
        }
    }

    private Tickets tickets() {
        return new Tickets(key, task -> signing.execute(task));
    }

    private final class ImmediateForwarder implements PrimaryCalls.Forwarder {

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> pass(
                MethodDescriptor<Q, A> method, Q request, Deadline deadline) {
            return forwarder.pass(method, request, deadline);
        }
    }

    private static Server start(Server server) {
        try {
            return server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A site with a pool "office" of one host "h1" and a desktop "desk" served from it. */
    public ApiFixture furnish() {
        broker.apply(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        pools().createPool(CreatePoolRequest.newBuilder().setPoolId("office").build());
        resources()
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_DESKTOP)
                                .addPools("pools/office"))
                        .build());
        addHost("h1");
        return this;
    }

    public void addHost(String id) {
        broker.apply(new RegisterHost(
                new HostId(id), new PoolId("office"), "agent-" + id, id + ".example:3389", HostSettings.DEFAULTS));
    }

    /** Has a host be silent for too long. */
    void lose(String id) {
        HostId host = new HostId(id);
        HostIncarnation present = broker.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(5)),
                        view -> view.host(host).orElseThrow().incarnation())
                .toCompletableFuture()
                .join()
                .value();
        broker.apply(new MarkHostLost(host, present, Duration.ofMinutes(1)));
    }

    QueueServiceGrpc.QueueServiceBlockingStub queue() {
        return QueueServiceGrpc.newBlockingStub(channel);
    }

    BackupServiceGrpc.BackupServiceBlockingStub backups() {
        return BackupServiceGrpc.newBlockingStub(channel);
    }

    WhatIfServiceGrpc.WhatIfServiceBlockingStub whatIf() {
        return WhatIfServiceGrpc.newBlockingStub(channel);
    }

    SiteServiceGrpc.SiteServiceBlockingStub site() {
        return SiteServiceGrpc.newBlockingStub(channel);
    }

    BrokerServiceGrpc.BrokerServiceBlockingStub brokers() {
        return BrokerServiceGrpc.newBlockingStub(channel);
    }

    PoolServiceGrpc.PoolServiceBlockingStub pools() {
        return PoolServiceGrpc.newBlockingStub(channel);
    }

    ResourceServiceGrpc.ResourceServiceBlockingStub resources() {
        return ResourceServiceGrpc.newBlockingStub(channel);
    }

    RoleServiceGrpc.RoleServiceBlockingStub roles() {
        return RoleServiceGrpc.newBlockingStub(channel);
    }

    FolderServiceGrpc.FolderServiceBlockingStub folders() {
        return FolderServiceGrpc.newBlockingStub(channel);
    }

    ScheduleServiceGrpc.ScheduleServiceBlockingStub schedules() {
        return ScheduleServiceGrpc.newBlockingStub(channel);
    }

    HostServiceGrpc.HostServiceBlockingStub hosts() {
        return HostServiceGrpc.newBlockingStub(channel);
    }

    public SessionServiceGrpc.SessionServiceBlockingStub sessions() {
        return SessionServiceGrpc.newBlockingStub(channel);
    }

    BindingServiceGrpc.BindingServiceBlockingStub bindings() {
        return BindingServiceGrpc.newBlockingStub(channel);
    }

    ScalingServiceGrpc.ScalingServiceBlockingStub scaling() {
        return ScalingServiceGrpc.newBlockingStub(channel);
    }

    ActionServiceGrpc.ActionServiceBlockingStub actions() {
        return ActionServiceGrpc.newBlockingStub(channel);
    }

    DecisionServiceGrpc.DecisionServiceBlockingStub decisions() {
        return DecisionServiceGrpc.newBlockingStub(channel);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        whatIf.close();
        backup.close();
        record.close();
    }

    /** Makes corp.example the site's own domain. */
    public ApiFixture inDomain() {
        broker.apply(new AdoptDomain(new SiteDomain("corp.example", "")));
        return this;
    }
}
