package io.usher.node.replication.raft;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.FaultHandler;
import io.usher.node.replication.FeatureLevelException;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.LogObserver;
import io.usher.node.replication.OutcomeListener;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerEndpoint;
import io.usher.node.replication.PeerLink;
import io.usher.node.replication.PrimaryListener;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.RecordedLog;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.StateDigestAt;
import io.usher.node.replication.Submission;
import io.usher.node.replication.client.Batcher;
import io.usher.node.replication.client.CommandRouter;
import io.usher.node.replication.client.LeadershipCheck;
import io.usher.node.replication.client.LinearizableReads;
import io.usher.node.replication.client.LocalEndpoint;
import io.usher.node.replication.client.PrimaryForwarder;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.storage.DiskState;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;

/** The replication of one broker: connects the log, the state, the router and the monitors. Thread-safe. */
public final class Replication implements ReplicatedBroker, AutoCloseable {

    private final ReplicationSettings settings;
    private final LogClock clock;
    private final PeerLink link;
    private final Listeners listeners;
    private final ReplicationThreads threads;
    private final RatisConsensus consensus;
    private final Replica replica;
    private final CommandRouter router;
    private final LinearizableReads reads;
    private final LocalEndpoint endpoint;
    private final StorageDirectory storage;
    private final SnapshotTaker snapshotTaker;
    private final StatusReader statusReader;
    private final LogArchive archive;
    private final BrokerStateMachine stateMachine;
    private final GroupView members;
    private final GroupAdmission admission;
    private final LeadershipTransfer handOver;
    private final GroupControl control;
    private final Digests digests;
    private final CurrentNode node = new CurrentNode();
    private volatile Optional<Monitors> monitors = Optional.empty();

    private Replication(
            ReplicationSettings settings,
            LogClock clock,
            PeerLink link,
            Listeners listeners,
            StorageDirectory storage) {
        this.settings = settings;
        this.clock = clock;
        this.listeners = listeners;
        this.storage = storage;
        BrokerId self = settings.group().self();
        this.threads = new ReplicationThreads(settings.group().site(), self);
        this.replica = new Replica(listeners.outcomes(), listeners.log());
        this.members = new GroupView(settings.group().start(), this::division);
        this.link = link;
        this.consensus = new RatisConsensus(
                new LeadershipCheck(self, members::electorates, this::termOf),
                new KnownPrimary(settings.election().max()));
        this.admission = new GroupAdmission(self);
        Batcher batcher = new Batcher(consensus, settings.batching(), threads.replies());
        PrimaryForwarder forwarder = new PrimaryForwarder(this::peer, link, settings.batching(), threads.replies());
        this.router = new CommandRouter(consensus, batcher, forwarder, threads.forReplies(), settings.batching());
        this.reads = new LinearizableReads(consensus, replica, this::peer, link, threads.forReplies());
        Snapshots snapshots = new Snapshots(settings.group().site());
        this.digests = new Digests(replica, snapshots, node::division);
        this.endpoint = new LocalEndpoint(group(), consensus, batcher, reads, replica::featureLevel, digests);
        this.handOver = ownHandOver();
        this.control = ownControl();
        this.snapshotTaker = ownSnapshotTaker(snapshots);
        this.archive = new LogArchive(() -> node.running().division().getRaftLog(), snapshots);
        this.statusReader = new StatusReader(settings.group().selfPeer(), members, replica, snapshots, storage);
        this.stateMachine = new BrokerStateMachine(
                replica,
                consensus,
                new BrokerStateMachine.Collaborators(batcher, leadership(), listeners.faults(), clock, admission),
                new BrokerStateMachine.Durable(snapshots, snapshotTaker, storage));
    }

    private LeadershipEvents leadership() {
        return new LeadershipEvents(
                listeners.primary(),
                this::primaryChanged,
                consensus::leadingTerm,
                term -> new RaftTerm(term, consensus, router, clock, replica),
                threads.leadership());
    }

    private SnapshotTaker ownSnapshotTaker(Snapshots snapshots) {
        SnapshotSchedule schedule = new SnapshotSchedule(settings.snapshots(), Math::random);
        return new SnapshotTaker(
                schedule, replica, snapshots, () -> node.running().publishSnapshot(), threads.forSnapshots());
    }

    private CompletionStage<Long> termOf(Peer other, Deadline deadline) {
        CompletionStage<Long> term = link.term(other, storage.group().toString(), deadline);
        return monitors.isPresent() ? monitors.get().observe(other.id(), term) : term;
    }

    private LeadershipTransfer ownHandOver() {
        return new LeadershipTransfer(
                settings.group().self(),
                this::contacts,
                (to, limit) -> node.running().transfer(to, limit),
                consensus::primary,
                settings.election().min());
    }

    private OwnControl ownControl() {
        return new OwnControl(
                settings.group().self(),
                consensus,
                new OwnControl.Position(members, replica),
                handOver,
                new GroupChanges(members::now, (from, to) -> node.running().change(from, to), threads.replies()));
    }

    /** The other brokers, with their last contacts. */
    public List<PeerContact> contacts() throws IOException {
        return statusReader.peers(node.running().division());
    }

    /** The listeners of replication. */
    public record Listeners(OutcomeListener outcomes, LogObserver log, PrimaryListener primary, FaultHandler faults) {}

    /**
     * Starts replication. Does not wait for a primary.
     *
     * @param nanoTime the clock of log time: a monotonic one in nanoseconds, which should go on while the machine is
     *     suspended
     * @param link calls other brokers
     * @throws IOException when the storage directory or an address cannot be used; says what to do
     */
    public static Replication start(
            ReplicationSettings settings, LongSupplier nanoTime, PeerLink link, Listeners listeners)
            throws IOException {
        StorageDirectory storage = StorageDirectory.open(settings.group(), settings.storage());
        LogClock clock = new LogClock(InstantSource.system(), nanoTime);
        Replication replication = new Replication(settings, clock, link, listeners, storage);
        try {
            replication.open();
        } catch (IOException | RuntimeException e) {
            replication.close();
            throw e;
        }
        return replication;
    }

    private void open() throws IOException {
        boolean hasHistory = storage.isFormatted();
        RaftNode started = RaftNode.start(settings, storage, stateMachine, consensus);
        node.started(started);
        threads.repeatOnRequest(this::tick);
        var stalls = new DiskStallHandler(handOver, this::contacts, members::now, listeners.faults());
        var parts = new Monitors.Parts(
                settings, storage, members, consensus, this, stalls, listeners.faults(), digests, link, threads);
        Monitors begun = new Monitors(started, parts, this::termOf);
        monitors = Optional.of(begun);
        if (hasHistory) {
            begun.holdUntilCompared(reads);
        }
        begun.begin();
        // Ratis notifies once that this broker leads, and may have done so before the listeners were there.
        stateMachine.notifyLeaderReady();
    }

    private void tick() {
        try {
            router.tick();
            consensus.tick();
            reads.tick();
            snapshotTaker.tick();
        } catch (RuntimeException | Error e) {
            // A stopped timer would leave callers waiting forever.
            listeners.faults().halt("the timer of replication failed", e);
        }
    }

    private void primaryChanged() {
        router.primaryChanged();
        reads.primaryChanged();
    }

    Optional<RaftServer.Division> division() {
        return node.division();
    }

    private Optional<Peer> peer(BrokerId broker) {
        return broker.equals(settings.group().self()) ? Optional.empty() : members.find(broker);
    }

    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        return replica.featureLevel().covers(submission.command().needs())
                ? clock.submit(router, submission)
                : FeatureLevelException.check(this, submission).thenCompose(met -> clock.submit(router, submission));
    }

    @Override
    public Optional<FeatureLevel> siteLevel() {
        return replica.siteLevel();
    }

    @Override
    public Optional<LogTime> currentLogTime() {
        return Optional.of(clock.reading());
    }

    @Override
    public boolean isUnsureOfLogTime() {
        return clock.isUnsure();
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return replica.secondFactorPolicy();
    }

    @Override
    public List<String> ruleZones() {
        return replica.ruleZones();
    }

    @Override
    public NameForm names() {
        return replica.names();
    }

    /** The role table, as far as this broker knows. */
    public RoleTable roles() {
        return replica.roles();
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return reads.read(freshness, deadline, query);
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> readOn(
            Executor thread, Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return reads.readOn(thread, freshness, deadline, query);
    }

    /** The committed log, as far as this broker still has it. */
    public RecordedLog recordedLog() {
        return archive;
    }

    /** Registers the metrics of Raft and of the commands that this broker received. */
    public void registerMetrics(PrometheusRegistry registry) throws IOException {
        registry.register(router.metrics());
        node.running().metrics().registerIn(registry);
    }

    /** The operations that this broker offers to the others. */
    public PeerEndpoint endpoint() {
        return endpoint;
    }

    /** The process of another broker has certainly ended: if it led, its successor is elected without a timeout. */
    public void processEnded(BrokerId broker) {
        monitors.ifPresent(begun -> begun.processEnded(broker));
    }

    /** Whether this broker leads. May be out of date when it is read; only a commit proves leadership. */
    public boolean leading() {
        return consensus.leading();
    }

    /** The Raft term of this broker, -1 before it has started. */
    public long term() {
        return consensus.currentTerm();
    }

    /** The primary, as far as this broker knows. */
    public Optional<BrokerId> primary() {
        return consensus.primary();
    }

    /** The primary, as far as this broker knows, unless it is this broker. */
    public Optional<Peer> otherPrimary() {
        return consensus.primary().flatMap(this::peer);
    }

    /** The control that this broker has over the group while it leads. */
    public GroupControl control() {
        return control;
    }

    /** Id of the Raft group: all brokers of a site have it, and no other site of the same id. */
    public String group() {
        return storage.group().toString();
    }

    /** The backup that the site was founded from. */
    public Optional<SiteOrigin> origin() {
        return storage.origin();
    }

    /** Index of the last entry applied, -1 before the first. */
    public long appliedIndex() {
        return replica.appliedIndex();
    }

    /** How the disk keeps up with the log. */
    public DiskState disk() {
        return monitors.map(Monitors::disk).orElse(DiskState.FAST);
    }

    /** The members of the group, as far as this broker knows. */
    public GroupMembers members() {
        return members.now();
    }

    /** Whether this broker waits to be added, for the first time or because its addition failed. */
    public boolean waits() {
        return admission.isAwaited(members.now());
    }

    /** Whether this broker lost its vote while it was running, and must start again to act accordingly. */
    public boolean mustStartAgain() throws IOException {
        return node.running().actsAsVoterWithoutVote();
    }

    /** The status of this broker; works without a quorum. Walks the storage directory, so not for every request. */
    public ReplicaStatus status() throws IOException {
        return statusReader.read(node.running().division(), consensus.primary(), monitors);
    }

    /**
     * Digest of the state, once the revision has been applied; for a later revision, that of exactly this one. May fail
     * with {@link ReplicationException}.
     */
    public CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline) {
        return digests.at(minRevision, deadline);
    }

    @Override
    public void close() throws IOException {
        consensus.close();
        snapshotTaker.close();
        threads.stopTimer();
        monitors.ifPresent(Monitors::end);
        router.close();
        reads.close();
        try {
            node.close();
        } finally {
            threads.close();
            storage.close();
        }
    }
}
