package io.usher.node.command;

import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.usher.core.Broker;
import io.usher.core.command.AdmitNext;
import io.usher.core.command.Command;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.ReviewScaling;
import io.usher.core.forecast.DueNotifications;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.AllServices;
import io.usher.node.api.BackupGrpc;
import io.usher.node.api.FakeControl;
import io.usher.node.api.QueueGrpc;
import io.usher.node.api.ReplayGrpc;
import io.usher.node.api.SampleApplications;
import io.usher.node.api.SampleAuthority;
import io.usher.node.api.SampleConfig;
import io.usher.node.api.SampleRecord;
import io.usher.node.api.SampleSignIns;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.SiteGrpc;
import io.usher.node.api.WhatIfGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.history.LoadHistoryGrpc;
import io.usher.node.api.membership.BrokerAddition;
import io.usher.node.api.membership.BrokerGrpc;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.RecordedLog;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.codec.Proposal;
import io.usher.node.ticket.BrokerKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The real API with the real core and a site behind it, at a time that stands still. */
final class SampleBroker implements AutoCloseable {

    private static final BrokerKey KEY = BrokerKey.ephemeral();

    private final EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, Runnable::run);
    private final LocalReplicatedBroker broker;
    private final Recorder recorder = new Recorder();
    private final Calls calls = new Calls(
            recorder,
            new Headers(new BrokerId("b1"), () -> 7),
            ApiSettings.DEFAULTS.withPowerDrivers(SamplePower.DRIVERS),
            this::now);
    private final Tickets tickets = new Tickets(KEY, Runnable::run);
    private final WatchStreams watches = new WatchStreams(calls, feed, Runnable::run);
    private final AssignmentWatches waiting = new AssignmentWatches(calls, tickets);
    private final WhatIfGrpc whatIf = new WhatIfGrpc(calls);
    private final LoadHistoryGrpc history = new LoadHistoryGrpc(calls);
    private final ReplayGrpc replay = new ReplayGrpc(calls, recorder);
    private final BackupGrpc backup = new BackupGrpc(calls);
    private final SampleRecord record = new SampleRecord();
    private final ApiServer neighbour;
    private final ApiServer server;

    /** With the sample site. */
    SampleBroker() throws IOException {
        this(FeatureLevel.highest());
    }

    /** With the sample site, whose upgrade may be unfinished. */
    SampleBroker(FeatureLevel level) throws IOException {
        this(StateImage.EMPTY);
        broker.elapse(Duration.between(Instant.ofEpochMilli(broker.now().epochMillis()), Run.NOW));
        SampleSite.found(this::commit, this::view, level);
    }

    /** With the site of a state. */
    SampleBroker(StateImage start) throws IOException {
        broker = new LocalReplicatedBroker(feed, start);
        neighbour = serve(List.of(SampleGroup.service(calls, broker, "")));
        server = serve(services().stream().map(this::ending).toList());
    }

    private static ApiServer serve(List<? extends BindableService> services) throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return ApiServer.start(
                new ApiServerSettings(anyPort, Optional.empty(), 1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                services);
    }

    private List<BindableService> services() {
        FakeControl control = new FakeControl(broker);
        PrimaryCalls primary = new PrimaryCalls(control, FakeControl.NOBODY);
        JoiningBrokers joiningBrokers = new JoiningBrokers();
        for (String id : List.of("b4", "b5")) {
            Peer peer = new Peer(new BrokerId(id), id + ".example:7401", id + ".example:7402");
            joiningBrokers.heard(
                    new JoiningBrokers.JoiningBroker(peer, id + ".example:7400", "0.2.0", FeatureLevel.highest()));
        }
        return AllServices.of(
                calls,
                watches,
                SampleConfig.service(calls, broker),
                List.of(
                        new SiteGrpc(
                                calls,
                                new SiteUpgrade(
                                        primary,
                                        new SupportedLevels(new BrokerId("b1"), "0.2.0", control),
                                        FakeControl::savedBackup)),
                        new BrokerGrpc(calls, watches, primary, new BrokerAddition(control, joiningBrokers), control),
                        SampleGroup.service(calls, broker, neighbours()),
                        SampleAuthority.service(calls),
                        SampleAuthority.rotation(calls),
                        SampleAuthority.sharedAddress(calls),
                        SampleSignIns.service(calls),
                        SampleSignIns.attempts(calls, control),
                        SampleSignIns.secondFactors(calls),
                        SampleApplications.service(calls),
                        SampleApplications.checks(calls),
                        new SessionGrpc(calls, tickets, watches),
                        new QueueGrpc(calls, waiting),
                        history,
                        whatIf,
                        replay,
                        record.service(calls, broker),
                        backup));
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    /** Where all brokers of the group answer for themselves. */
    String neighbours() {
        return "127.0.0.1:" + neighbour.port();
    }

    Instant now() {
        return Instant.ofEpochMilli(broker.now().epochMillis());
    }

    /** Lets time pass and does meanwhile what a primary does for those who wait. */
    void sleep(Duration time) {
        for (PoolId pool : view().pools().stream().map(Pool::id).toList()) {
            commit(new AdmitNext(pool));
        }
        history.sample(Runnable::run);
        broker.elapse(time);
        commit(new ExpireQueue(10));
        commit(new ReviewScaling());
        DueNotifications.of(view(), broker.now()).forEach(this::commit);
        waiting.tick();
    }

    void commit(Command command) {
        recorder.submit(new Submission(command, Optional.empty(), soon()));
    }

    BrokerView view() {
        return broker.read(Freshness.STALE, soon(), view -> view)
                .toCompletableFuture()
                .join()
                .value();
    }

    private static Deadline soon() {
        return Deadline.after(Duration.ofSeconds(5));
    }

    @Override
    public void close() {
        server.close();
        neighbour.close();
        whatIf.close();
        replay.close();
        record.close();
        backup.close();
    }

    private BindableService ending(BindableService service) {
        return () -> ServerInterceptors.intercept(service, new EndOfWatches());
    }

    /** Ends a watch as soon as it told all there is; one for a seat goes on for an hour. */
    private final class EndOfWatches implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            ServerCall.Listener<Q> listener = next.startCall(call, headers);
            String method = String.valueOf(call.getMethodDescriptor().getBareMethodName());
            if (call.getMethodDescriptor().getType() != MethodType.SERVER_STREAMING || !method.startsWith("Watch")) {
                return listener;
            }
            return new SimpleForwardingServerCallListener<>(listener) {
                @Override
                public void onHalfClose() {
                    super.onHalfClose();
                    if (method.equals("WatchAssignment")) {
                        sleep(Duration.ofHours(1));
                    } else {
                        call.close(Status.OK, new Metadata());
                    }
                }
            };
        }
    }

    /** Keeps the log. */
    private final class Recorder implements ReplicatedBroker, RecordedLog, RecordedLog.Recording {

        private final SortedMap<Long, LogEntryCodec.Entry> entries = new ConcurrentSkipListMap<>();

        @Override
        public CompletionStage<Committed> submit(Submission submission) {
            return broker.submit(submission).thenApply(done -> {
                Proposal proposal = new Proposal(submission.request(), submission.command(), submission.origin());
                entries.put(done.position().index(), new LogEntryCodec.Entry(done.time(), List.of(proposal)));
                return done;
            });
        }

        @Override
        public SecondFactorPolicy secondFactorPolicy() {
            return broker.secondFactorPolicy();
        }

        @Override
        public List<String> ruleZones() {
            return broker.ruleZones();
        }

        @Override
        public NameForm names() {
            return broker.names();
        }

        @Override
        public <T> CompletionStage<ReadResult<T>> read(
                Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
            return broker.read(freshness, deadline, query);
        }

        @Override
        public Recording open(long from) {
            return this;
        }

        @Override
        public long startIndex() {
            return -1;
        }

        @Override
        public StateImage start() {
            return Broker.empty().image();
        }

        @Override
        public Optional<LogEntryCodec.Entry> entry(long index) {
            return Optional.ofNullable(entries.get(index));
        }
    }
}
