package io.usher.node.http;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.ReplicaStatus.Role;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.web.Gauges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/**
 * The metrics of a broker and of its site, each with its name, unit and meaning, read at each scrape. Works without a
 * quorum. Thread-safe.
 */
public final class BrokerMetrics implements MultiCollector {

    /** Shorter than the scrape timeout of Prometheus. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final double NANOS = 1e9;

    private final Identity identity;
    private final ReplicatedBroker site;
    private final Replica replica;
    private final ClockCheck clocks;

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
            HostMetrics hosts,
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
                    HostMetrics.of(view),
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
     * @param clocks has the clock of this machine
     */
    public BrokerMetrics(Identity identity, ReplicatedBroker site, Replica replica, ClockCheck clocks) {
        this.identity = identity;
        this.site = site;
        this.replica = replica;
        this.clocks = clocks;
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
        Counts counts = site.read(Freshness.STALE, Deadline.after(TIMEOUT), view -> Counts.of(view, self))
                .toCompletableFuture()
                .join()
                .value();
        addPools(gauges, counts.pools());
        addPower(gauges, counts.pools());
        counts.hosts().addTo(gauges);
        addClocks(gauges);
        return gauges.add(
                        "usher_disabled", "1 while this broker is disabled and serves no clients.", counts.isDisabled())
                .add("usher_queue_places", "Entries in the queue. A user can have several.", counts.queuePlaces())
                .add(
                        "usher_pending_actions",
                        "Actions on hosts and sessions whose result is not known yet.",
                        counts.pendingActions())
                .add(
                        "usher_notifications_undelivered",
                        "Notifications that are still undelivered after at least one attempt.",
                        counts.undeliveredNotifications())
                .count(
                        "usher_answers_dropped_early",
                        "Stored responses that were evicted while a retry was still possible, since the site was"
                                + " created.",
                        counts.answersDroppedEarly())
                .snapshot();
    }

    private void addClocks(Gauges gauges) {
        gauges.add(
                        "usher_clock_seconds",
                        "System time of this machine, in seconds since the Unix epoch.",
                        clocks.now().getEpochSecond())
                .add(
                        "usher_log_time_offset_seconds",
                        "How far log time is ahead of the system time of this machine; negative if it is behind.",
                        clocks.logTimeAhead().toMillis() / 1_000)
                .add(
                        "usher_wrong_clocks",
                        "Hosts and gateways at this broker whose clock differs from its own by more than 30 seconds.",
                        clocks.wrongClocks());
    }

    private void addReplica(Gauges gauges, ReplicaStatus status) {
        gauges.add(
                        "usher_broker",
                        "Always 1. The labels give the site, id and version of this broker.",
                        Labels.of(
                                "site",
                                identity.site().value(),
                                "broker",
                                status.self().value(),
                                "version",
                                identity.version()),
                        1)
                .add("usher_is_primary", "1 while this broker is the primary.", status.role() == Role.PRIMARY)
                .add(
                        "usher_has_primary",
                        "1 while this broker knows of a primary. Without one, no sessions are assigned.",
                        status.primary().isPresent())
                .add("usher_raft_term", "Current Raft term. Increases with each election.", status.term())
                .add(
                        "usher_raft_committed_index",
                        "Index of the last log entry known to be committed.",
                        status.committed())
                .add(
                        "usher_raft_applied_index",
                        "Index of the last log entry applied on this broker.",
                        status.applied())
                .add(
                        "usher_warnings",
                        "Warnings of this broker, as shown by 'usher cluster status'.",
                        status.warnings().size());
        addStorage(gauges, status);
        addSilence(gauges, status.peers());
        if (status.role() == Role.PRIMARY) {
            addLag(gauges, status);
        }
    }

    private static void addStorage(Gauges gauges, ReplicaStatus status) {
        gauges.add(
                        "usher_storage_used_bytes",
                        "Disk space used by the log and snapshots of this broker.",
                        status.disk().used())
                .add(
                        "usher_storage_free_bytes",
                        "Free space on the disk of the storage directory.",
                        status.disk().free());
    }

    private static void addSilence(Gauges gauges, List<PeerContact> peers) {
        List<PeerContact> heard =
                peers.stream().filter(peer -> peer.lastContact().isPresent()).toList();
        gauges.add(
                "usher_raft_silence_seconds",
                "Time since the last message from a peer. The primary reports all peers, a secondary the primary.",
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
                "Committed log entries by which a peer lags behind. Only the primary reports this.",
                known,
                peer -> Labels.of("peer", peer.peer().id().value()),
                peer -> Math.max(0, status.committed() - peer.committed().orElseThrow()));
    }

    private static void addHosts(Gauges gauges, List<PoolLevel> pools) {
        gauges.add("usher_pool_hosts_up", "Hosts of the pool that are up.", pools, BrokerMetrics::label, PoolLevel::up)
                .add(
                        "usher_pool_hosts_lost",
                        "Hosts of the pool whose agents have stopped responding.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::lost)
                .add(
                        "usher_pool_hosts_open",
                        "Hosts of the pool that are up and accept new sessions.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::open)
                .add(
                        "usher_pool_hosts_unhealthy",
                        "Hosts of the pool that are up, but whose health checks or logons fail.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::unhealthy);
    }

    private static void addPools(Gauges gauges, List<PoolLevel> pools) {
        addHosts(gauges, pools);
        gauges.add("usher_pool_sessions", "Live sessions.", pools, BrokerMetrics::label, PoolLevel::sessions)
                .add(
                        "usher_pool_sessions_pending",
                        "Sessions of the pool that are assigned and whose user has not connected yet.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::pending)
                .add(
                        "usher_pool_seats",
                        "Session capacity of the pool's open hosts; one per host in a dedicated pool.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::seats)
                .add(
                        "usher_pool_seats_free",
                        "Unused session capacity of the pool's open hosts.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::free)
                .add(
                        "usher_pool_waiting",
                        "Queue entries that this pool could serve. An entry can count for several pools.",
                        pools,
                        BrokerMetrics::label,
                        PoolLevel::waiting);
    }

    private static void addPower(Gauges gauges, List<PoolLevel> pools) {
        gauges.add(
                        "usher_pool_hosts_off",
                        "Hosts of the pool whose machines are off, or are being stopped or reset.",
                        pools,
                        BrokerMetrics::label,
                        pool -> pool.power().off())
                .add(
                        "usher_pool_hosts_starting",
                        "Hosts of the pool whose machines are starting.",
                        pools,
                        BrokerMetrics::label,
                        pool -> pool.power().starting())
                .add(
                        "usher_pool_hosts_failed",
                        "Hosts of the pool whose machines failed to start, stop or reset.",
                        pools,
                        BrokerMetrics::label,
                        pool -> pool.power().failed());
    }

    private static Labels label(PoolLevel level) {
        return Labels.of("pool", level.pool().value());
    }
}
