package io.usher.node.replication.raft;

import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.node.telemetry.Latency;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.metrics.LeaderElectionMetrics;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;

/** The timers of one Ratis server that a broker exports to Prometheus. Thread-safe. */
final class RaftMetrics implements AutoCloseable {

    /** By member id, which has the broker and its group: Ratis has one metrics provider for the whole process. */
    private static final Map<String, RaftMetrics> OPEN = new ConcurrentHashMap<>();

    private static final String APPENDER = "log_appender";
    /** Follows the id of the peer. The timers of heartbeats have a further suffix. */
    private static final String APPEND_SUFFIX = "_latency";

    private final Histogram syncs = Latency.histogram(
            "usher_raft_log_sync_duration_seconds", "Time to write log entries to disk and sync them.");
    private final Histogram appends = Latency.histogram(
            "usher_raft_append_duration_seconds",
            "Time from sending log entries to another broker until it replies, measured on the primary.",
            "peer");
    private final Histogram elections = Latency.histogram(
            "usher_raft_election_duration_seconds", "Duration of the elections in which this broker was a candidate.");
    private final String member;

    private RaftMetrics(String member) {
        this.member = member;
    }

    /**
     * Starts collecting for a Ratis server. Call it before the server is built, which is when Ratis gets its timers.
     */
    static RaftMetrics open(RaftGroupMemberId member) {
        RaftMetrics metrics = new RaftMetrics(member.toString());
        OPEN.put(metrics.member, metrics);
        return metrics;
    }

    /** The metrics of the running server that has this member id. */
    static Optional<RaftMetrics> find(String member) {
        return Optional.ofNullable(OPEN.get(member));
    }

    /** The timer that Ratis knows by these names; empty if it is not exported. */
    Optional<Timekeeper> timer(String component, String name) {
        if (name.equals(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME)) {
            return Optional.of(timerOf(syncs));
        }
        if (name.equals(LeaderElectionMetrics.LEADER_ELECTION_TIME_TAKEN)) {
            return Optional.of(timerOf(elections));
        }
        if (component.equals(APPENDER) && name.endsWith(APPEND_SUFFIX)) {
            String peer = name.substring(0, name.length() - APPEND_SUFFIX.length());
            return Optional.of(timerOf(appends.labelValues(peer)));
        }
        return Optional.empty();
    }

    private static Timekeeper timerOf(DistributionDataPoint histogram) {
        return () -> {
            long begin = System.nanoTime();
            return () -> {
                histogram.observe(Latency.since(begin));
                return System.nanoTime() - begin;
            };
        };
    }

    void registerIn(PrometheusRegistry registry) {
        registry.register(syncs);
        registry.register(appends);
        registry.register(elections);
    }

    @Override
    public void close() {
        OPEN.remove(member, this);
    }
}
