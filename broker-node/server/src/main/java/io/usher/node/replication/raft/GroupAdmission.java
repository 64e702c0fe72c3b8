package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupMembers;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/**
 * Records whether the group has ever agreed that this broker belongs to it. The log alone does not tell: a new broker
 * receives it while it catches up, and an election may cancel its addition before the group has decided. Thread-safe.
 */
final class GroupAdmission {

    private final BrokerId self;
    private volatile boolean agreed;

    GroupAdmission(BrokerId self) {
        this.self = self;
    }

    /** The group has committed its members. */
    void decided(RaftConfigurationProto group) {
        if (Stream.of(group.getPeersList(), group.getListenersList())
                .flatMap(List::stream)
                .anyMatch(this::isSelf)) {
            agreed = true;
        }
    }

    /**
     * Whether this broker waits to be added. At first it knows no other broker, and learns the members of the group
     * while it catches up; if its addition fails after that, it waits again.
     *
     * @param known members of the group as far as this broker knows
     */
    boolean isAwaited(GroupMembers known) {
        boolean isOutside = known.find(self).isEmpty();
        return known.voters().isEmpty() || (isOutside && !agreed);
    }

    private boolean isSelf(RaftPeerProto peer) {
        return peer.getId().toStringUtf8().equals(self.value());
    }
}
