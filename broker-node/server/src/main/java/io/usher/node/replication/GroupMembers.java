package io.usher.node.replication;

import io.usher.core.model.broker.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of the group by the log, in order of id.
 *
 * @param voters brokers that may lead and whose majority commits
 * @param standbys brokers that follow without a vote
 */
public record GroupMembers(List<Peer> voters, List<Peer> standbys) {

    public GroupMembers {
        voters = List.copyOf(voters);
        standbys = List.copyOf(standbys);
    }

    /** Voters, then standbys. */
    public List<Peer> all() {
        return Stream.concat(voters.stream(), standbys.stream()).toList();
    }

    /** The member of this id. */
    public Optional<Peer> find(BrokerId id) {
        return all().stream().filter(peer -> peer.id().equals(id)).findFirst();
    }

    /** The group without this member. */
    public GroupMembers without(BrokerId id) {
        return new GroupMembers(without(voters, id), without(standbys, id));
    }

    /** The group with this member as a voter. */
    public GroupMembers withVoter(Peer peer) {
        return new GroupMembers(with(voters, peer), without(standbys, peer.id()));
    }

    /** The group with this member as a standby. */
    public GroupMembers withStandby(Peer peer) {
        return new GroupMembers(without(voters, peer.id()), with(standbys, peer));
    }

    private static List<Peer> with(List<Peer> peers, Peer more) {
        return Stream.concat(without(peers, more.id()).stream(), Stream.of(more))
                .toList();
    }

    private static List<Peer> without(List<Peer> peers, BrokerId id) {
        return peers.stream().filter(peer -> !peer.id().equals(id)).toList();
    }

    public boolean isVoter(BrokerId id) {
        return voters.stream().anyMatch(peer -> peer.id().equals(id));
    }

    public boolean isStandby(BrokerId id) {
        return standbys.stream().anyMatch(peer -> peer.id().equals(id));
    }
}
