package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.ReplicaStatus.Role;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/** Collects the status of this broker and of the others from local data, without a call to another broker. */
final class StatusReader {

    private final BrokerId self;
    /** This broker as it is configured. */
    private final Peer configured;

    private final GroupView members;
    private final Replica replica;
    private final Snapshots snapshots;
    private final StorageDirectory storage;

    StatusReader(Peer configured, GroupView members, Replica replica, Snapshots snapshots, StorageDirectory storage) {
        this.self = configured.id();
        this.configured = configured;
        this.members = members;
        this.replica = replica;
        this.snapshots = snapshots;
        this.storage = storage;
    }

    /**
     * @param primary current primary, as far as this broker knows
     * @param monitors empty until they have started
     */
    ReplicaStatus read(RaftServer.Division division, Optional<BrokerId> primary, Optional<Monitors> monitors)
            throws IOException {
        DivisionInfo info = division.getInfo();
        List<Condition> conditions =
                new ArrayList<>(monitors.map(Monitors::conditions).orElse(List.of()));
        int voters = members.now().voters().size();
        if (voters == 1) {
            conditions.add(ConditionType.REDUNDANCY.of(
                    new Problem("this site has one broker: it is not highly available", "")));
        } else if (voters > 0 && voters % 2 == 0) {
            conditions.add(ConditionType.REDUNDANCY.of(new Problem(
                    "this site has " + voters + " voters, which is no safer than " + (voters - 1),
                    "add or remove one")));
        }
        if (primary.isEmpty()) {
            // With a primary, the other brokers do reach this one, perhaps by another name or through address
            // translation.
            movedFrom().map(ConditionType.MEMBERSHIP::of).ifPresent(conditions::add);
        }
        return new ReplicaStatus(
                self,
                role(info),
                info.getCurrentTerm(),
                primary,
                division.getRaftLog().getLastCommittedIndex(),
                replica.appliedIndex(),
                snapshots.publishedIndex(),
                peers(division),
                storage.space(),
                conditions);
    }

    /** The other brokers look for a broker at the address under which it was added. */
    private Optional<Problem> movedFrom() {
        return members.find(self)
                .filter(known -> !known.equals(configured))
                .map(known -> new Problem(
                        "the site has broker " + self + " registered at " + known.raftAddress() + " and "
                                + known.peerAddress() + ", but it is configured for " + configured.raftAddress()
                                + " and "
                                + configured.peerAddress() + ", where the other brokers will not find it",
                        "unless these are the same addresses, restore the old ones, or " + remedy()));
    }

    private String remedy() {
        return members.now().all().size() == 1
                ? "stop it and run 'usher site recover' before another broker joins"
                : "start it with --join, another id and an empty storage directory, and run 'usher broker replace "
                        + self + " --with' that id. That needs a majority at the old addresses; without one, stop all"
                        + " brokers and run 'usher site recover' on the one with the latest log, as described under"
                        + " 'Move a site to other addresses' in backup-and-recovery.md";
    }

    private static Role role(DivisionInfo info) {
        if (!info.getLifeCycleState().isRunning()) {
            return Role.STARTING;
        }
        RaftPeerRole role = info.getCurrentRole();
        return switch (role) {
            case LEADER -> info.isLeaderReady() ? Role.PRIMARY : Role.STARTING;
            case FOLLOWER -> Role.SECONDARY;
            case CANDIDATE -> Role.CANDIDATE;
            case LISTENER -> Role.STANDBY;
            case UNRECOGNIZED -> Role.STARTING;
        };
    }

    /** The other brokers, with their last contacts. */
    List<PeerContact> peers(RaftServer.Division division) {
        Map<String, Duration> contacts = contacts(division.getInfo().getRoleInfoProto());
        Map<String, Long> commits = new HashMap<>();
        for (CommitInfoProto commit : division.getCommitInfos()) {
            commits.put(commit.getServer().getId().toStringUtf8(), commit.getCommitIndex());
        }
        List<PeerContact> peers = new ArrayList<>();
        for (Peer peer : members.now().all()) {
            if (!peer.id().equals(self)) {
                String id = peer.id().value();
                Long commit = commits.get(id);
                peers.add(new PeerContact(
                        peer,
                        Optional.ofNullable(contacts.get(id)),
                        commit == null ? OptionalLong.empty() : OptionalLong.of(commit)));
            }
        }
        return peers;
    }

    /** The time since the last contact with each broker that this one hears permanently, by id. */
    static Map<String, Duration> contacts(RoleInfoProto role) {
        Map<String, Duration> contacts = new HashMap<>();
        List<ServerRpcProto> known = new ArrayList<>();
        if (role.hasLeaderInfo()) {
            known.addAll(role.getLeaderInfo().getFollowerInfoList());
        } else if (role.hasFollowerInfo() && role.getFollowerInfo().hasLeaderInfo()) {
            known.add(role.getFollowerInfo().getLeaderInfo());
        }
        for (ServerRpcProto rpc : known) {
            // Empty while this broker has not received the change of the group that added the primary.
            if (rpc.getId().getId().isEmpty()) {
                continue;
            }
            contacts.put(rpc.getId().getId().toStringUtf8(), Duration.ofMillis(rpc.getLastRpcElapsedTimeMs()));
        }
        return contacts;
    }
}
