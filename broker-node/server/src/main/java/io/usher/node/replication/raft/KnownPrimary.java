package io.usher.node.replication.raft;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;

/**
 * The primary, as far as a broker knows. A voter forgets a silent primary by itself; Ratis lets a standby keep the last
 * one forever.
 */
final class KnownPrimary {

    private static final Duration MIN_SILENCE = Duration.ofSeconds(5);

    private final Duration longestSilence;

    /**
     * @param election longest time after which the voters would elect another broker; heartbeats of a primary are more
     *     frequent
     */
    KnownPrimary(Duration election) {
        Duration twice = election.multipliedBy(2);
        this.longestSilence = twice.compareTo(MIN_SILENCE) > 0 ? twice : MIN_SILENCE;
    }

    Optional<RaftPeerId> in(DivisionInfo info) {
        Optional<RaftPeerId> leader = Optional.ofNullable(info.getLeaderId());
        return info.getCurrentRole() == RaftPeerRole.LISTENER ? leader.filter(last -> isHeard(info, last)) : leader;
    }

    private boolean isHeard(DivisionInfo info, RaftPeerId leader) {
        Duration silence =
                StatusReader.contacts(info.getRoleInfoProto()).getOrDefault(leader.toString(), Duration.ZERO);
        return silence.compareTo(longestSilence) < 0;
    }
}
