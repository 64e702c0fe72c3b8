package io.usher.node.replication;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.condition.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The replication status of this broker, as far as this broker knows; works without a quorum.
 *
 * @param primary current primary; empty when this broker knows of none
 * @param committed index of the last entry known to be committed
 * @param applied index of the last entry applied here, -1 before the first
 * @param snapshot index of the newest durable snapshot
 * @param peers the other brokers
 * @param disk space of the storage directory
 * @param conditions problems that the operator should correct
 */
public record ReplicaStatus(
        BrokerId self,
        Role role,
        long term,
        Optional<BrokerId> primary,
        long committed,
        long applied,
        OptionalLong snapshot,
        List<PeerContact> peers,
        DiskSpace disk,
        List<Condition> conditions) {

    public ReplicaStatus {
        peers = List.copyOf(peers);
        conditions = List.copyOf(conditions);
    }

    /** The same, with further conditions. */
    public ReplicaStatus plus(List<Condition> more) {
        List<Condition> all = Stream.concat(conditions.stream(), more.stream()).toList();
        return new ReplicaStatus(self, role, term, primary, committed, applied, snapshot, peers, disk, all);
    }

    /** The texts of the conditions. */
    public List<String> warnings() {
        return Condition.texts(conditions);
    }

    /** The Raft role of a broker. */
    public enum Role {
        PRIMARY,
        SECONDARY,
        /** Asks for votes. */
        CANDIDATE,
        /** Follows without a vote. */
        STANDBY,
        STARTING
    }

    /**
     * The state of another broker as this one sees it.
     *
     * @param lastContact time since it last answered or called, known to the primary for all brokers and to a secondary
     *     for the primary
     * @param committed index of the last entry that it is known to have committed
     */
    public record PeerContact(Peer peer, Optional<Duration> lastContact, OptionalLong committed) {

        /** Spans many heartbeats. */
        private static final Duration SILENCE = Duration.ofSeconds(2);

        /** Whether it has not been heard of for a while. */
        public boolean isSilent() {
            return lastContact.filter(ago -> ago.compareTo(SILENCE) < 0).isEmpty();
        }
    }

    /**
     * Space on disk.
     *
     * @param used bytes of this broker's log and snapshots
     * @param free bytes that are left
     */
    public record DiskSpace(long used, long free) {}
}
