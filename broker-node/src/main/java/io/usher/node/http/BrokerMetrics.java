package io.usher.node.http;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.ReplicaStatus.Role;
import io.usher.node.replication.ReplicatedBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * The metrics of a broker and of its site, each with its name, unit and meaning, read at each scrape. Works without a
 * quorum. Thread-safe.
 */
public final class BrokerMetrics implements MultiCollector {

    /** Shorter than the scrape timeout of Prometheus. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final double NANOS = 1e9;

    private final Identity identity;
    private final ReplicatedBroker site;
    private final Replica replica;
    private final InstantSource clock;

    /** Identity of this broker. */
    public record Identity(SiteId site, String version) {}

    /** Replication as this broker sees it. */
    @FunctionalInterface
    public interface Replica {
        /** Also reads the free space of the disk. */
        ReplicaStatus status() throws IOException;
    }

    /** Counts of the replicated state. */
    private record Counts(
            boolean isDisabled,
            List<PoolLevel> pools,
            int queuePlaces,
            int pendingActions,
            long answersDroppedEarly,
            long undeliveredNotifications) {
        static Counts of(BrokerView view, BrokerId self) {
            return new Counts(
                    view.broker(self)
                            .filter(broker -> !broker.settings().enabled())
                            .isPresent(),
                    PoolLevel.of(view),
                    view.queueEntries().size(),
                    view.pendingActions(),
                    view.answersDroppedEarly(),
                    undelivered(view));
        }

        private static long undelivered(BrokerView view) {
            return view.notifications().latest().stream()
                    .filter(notification -> notification.isPending()
                            && !notification.delivery().problem().isEmpty())
                    .count();
        }
    }

    /**
     * Reads nothing yet.
     *
     * @param clock of this machine
     */
    public BrokerMetrics(Identity identity, ReplicatedBroker site, Replica replica, InstantSource clock) {
        this.identity = identity;
        this.site = site;
        this.replica = replica;
        this.clock = clock;
    }

    @Override
    public MetricSnapshots collect() {
        Gauges gauges = new Gauges();
        BrokerId self;
        try {
            ReplicaStatus status = replica.status();
            self = status.self();
            addReplica(gauges, status);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Counts counts = site.read(Freshness.STALE, Deadline.after(PATIENCE), view -> Counts.of(view, self))
                .toCompletableFuture()
                .join()
                .value();
        addPools(gauges, counts.pools());
        return gauges.add(
                        "usher_disabled", "1 while this broker is disabled and serves no clients.", counts.isDisabled())
                .add(
                        "usher_clock_seconds",
                        "What the clock of this machine shows, in seconds since 1970.",
                        clock.instant().getEpochSecond())
                .add(
                        "usher_queue_places",
                        "Places in the queue, of which a user may have several.",
                        counts.queuePlaces())
                .add(
                        "usher_pending_actions",
                        "Actions on hosts and sessions of which it is not known yet what became of them.",
                        counts.pendingActions())
                .add(
                        "usher_notifications_undelivered",
                        "Notifications that nobody has taken yet, though it was tried.",
                        counts.undeliveredNotifications())
                .count(
                        "usher_answers_dropped_early",
                        "Answers forgotten while a retry could still have come, since the site began.",
                        counts.answersDroppedEarly())
                .snapshot();
    }

    private void addReplica(Gauges gauges, ReplicaStatus status) {
        gauges.add(
                        "usher_broker",
                        "Always 1; the labels say which broker this is and what it runs.",
                        Labels.of(
                                "site",
                                identity.site().value(),
                                "broker",
                                status.self().value(),
                                "version",
                                identity.version()),
                        1)
                .add("usher_is_primary", "1 while this broker leads.", status.role() == Role.PRIMARY)
                .add(
                        "usher_has_primary",
                        "1 while this broker knows of a primary; without one nobody is assigned.",
                        status.primary().isPresent())
                .add("usher_raft_term", "Rises with each election.", status.term())
                .add("usher_raft_committed_index", "The last log entry known to be committed.", status.committed())
                .add("usher_raft_applied_index", "The last log entry carried out here.", status.applied())
                .add(
                        "usher_storage_used_bytes",
                        "Log and snapshots of this broker.",
                        status.disk().used())
                .add(
                        "usher_storage_free_bytes",
                        "What is left on their disk.",
                        status.disk().free())
                .add(
                        "usher_warnings",
                        "Problems of this broker that 'usher cluster status' shows.",
                        status.warnings().size());
        addSilence(gauges, status.peers());
        if (status.role() == Role.PRIMARY) {
            addLag(gauges, status);
        }
    }

    private static void addSilence(Gauges gauges, List<PeerContact> peers) {
        List<PeerContact> heard =
                peers.stream().filter(peer -> peer.lastContact().isPresent()).toList();
        gauges.add(
                "usher_raft_silence_seconds",
                "Since another broker was last heard of: the primary knows of all, a secondary of the primary.",
                heard,
                peer -> Labels.of("peer", peer.peer().id().value()),
                peer -> peer.lastContact().orElseThrow().toNanos() / NANOS);
    }

    private static void addLag(Gauges gauges, ReplicaStatus status) {
        List<PeerContact> known = status.peers().stream()
                .filter(peer -> peer.committed().isPresent())
                .toList();
        gauges.add(
                "usher_raft_lag_entries",
                "Committed log entries that another broker is behind the primary, which alone tells it.",
                known,
                peer -> Labels.of("peer", peer.peer().id().value()),
                peer -> Math.max(0, status.committed() - peer.committed().orElseThrow()));
    }

    private static void addPools(Gauges gauges, List<PoolLevel> pools) {
        gauges.add("usher_pool_hosts_up", "Hosts whose agents are there.", pools, BrokerMetrics::label, PoolLevel::up)
                .add("usher_pool_hosts_lost", "Hosts that fell silent.", pools, BrokerMetrics::label, PoolLevel::lost)
                .add(
                        "usher_pool_hosts_open",
                        "Hosts that are up and let new sessions in.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::open)
                .add("usher_pool_sessions", "Live sessions.", pools, BrokerMetrics::label, PoolLevel::sessions)
                .add(
                        "usher_pool_sessions_pending",
                        "Live sessions that nobody has arrived in yet.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::pending)
                .add(
                        "usher_pool_seats",
                        "Sessions that the open hosts take together; one each in a dedicated pool.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::seats)
                .add(
                        "usher_pool_seats_free",
                        "Those of them that nobody has taken.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::free)
                .add(
                        "usher_pool_waiting",
                        "Places in the queue that could be served here; one may count for several pools.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::waiting);
    }

    private static Labels label(PoolLevel level) {
        return Labels.of("pool", level.pool().value());
    }
}
