package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * The current members of the group, by the log of this broker; before the log is open, the configured ones. Every
 * forwarded command reads it, so the configuration of Ratis is converted once for each change. Thread-safe.
 */
final class GroupView {

    private record Translated(Optional<RaftConfiguration> of, GroupMembers members, List<List<Peer>> electorates) {}

    private final Supplier<Optional<RaftServer.Division>> division;
    private volatile Translated latest;

    GroupView(GroupMembers start, Supplier<Optional<RaftServer.Division>> division) {
        this.division = division;
        this.latest = new Translated(Optional.empty(), start, List.of(start.voters()));
    }

    GroupMembers now() {
        return latest().members();
    }

    /**
     * Groups of voters, of each of which a primary needs a majority: during a change of the group, the old and the new
     * voters.
     */
    List<List<Peer>> electorates() {
        return latest().electorates();
    }

    private Translated latest() {
        Optional<RaftConfiguration> present = division.get().map(RaftServer.Division::getRaftConf);
        Translated known = latest;
        if (present.isPresent() && !isSame(known.of(), present.get())) {
            known = translate(present.get());
            latest = known;
        }
        return known;
    }

    /** Another broker of the group. */
    Optional<Peer> find(BrokerId broker) {
        return now().find(broker);
    }

    // Configurations are immutable, and Ratis creates a new one for each change.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Optional<RaftConfiguration> known, RaftConfiguration present) {
        return known.isPresent() && known.get() == present;
    }

    private static Translated translate(RaftConfiguration configuration) {
        List<Peer> voters = peers(configuration.getCurrentPeers(RaftPeerRole.FOLLOWER));
        List<Peer> former = peers(configuration.getPreviousPeers(RaftPeerRole.FOLLOWER));
        return new Translated(
                Optional.of(configuration),
                new GroupMembers(voters, peers(configuration.getCurrentPeers(RaftPeerRole.LISTENER))),
                former.isEmpty() ? List.of(voters) : List.of(voters, former));
    }

    private static List<Peer> peers(Collection<RaftPeer> peers) {
        return peers.stream()
                .map(peer ->
                        new Peer(new BrokerId(peer.getId().toString()), peer.getAddress(), peer.getClientAddress()))
                .sorted(Comparator.comparing(Peer::id))
                .toList();
    }
}
