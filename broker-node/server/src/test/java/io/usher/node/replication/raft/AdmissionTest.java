package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** A broker whose addition came to nothing waits again; one that was removed does not. */
class AdmissionTest {

    private static final GroupMembers NOBODY = new GroupMembers(List.of(), List.of());
    private static final GroupMembers OTHERS = NOBODY.withVoter(new Peer(new BrokerId("b1"), "h1:1", "h1:2"));

    private final Peer self = new Peer(new BrokerId("b4"), "h4:1", "h4:2");
    private final GroupAdmission admission = new GroupAdmission(self.id());

    @Test
    void isAwaitedByOneThatKnowsNobodyButItself() {
        assertThat(admission.isAwaited(NOBODY.withStandby(self))).isTrue();
    }

    @Test
    void isAwaitedAgainWhenTheLogTellsOfOthersAlone() {
        admission.decided(group("b1"));

        assertThat(admission.isAwaited(OTHERS)).isTrue();
    }

    @Test
    void isOverForAMemberWithAVoteOrWithout() {
        assertThat(admission.isAwaited(OTHERS.withVoter(self))).isFalse();
        assertThat(admission.isAwaited(OTHERS.withStandby(self))).isFalse();
    }

    @Test
    void isNotAwaitedByOneThatWasRemoved() {
        GroupAdmission standby = new GroupAdmission(new BrokerId("b5"));
        admission.decided(group("b4"));
        standby.decided(
                RaftConfigurationProto.newBuilder().addListeners(peer("b5")).build());

        admission.decided(group("b1"));
        standby.decided(group("b1"));

        assertThat(admission.isAwaited(OTHERS)).isFalse();
        assertThat(standby.isAwaited(OTHERS)).isFalse();
    }

    private static RaftConfigurationProto group(String voter) {
        return RaftConfigurationProto.newBuilder().addPeers(peer(voter)).build();
    }

    private static RaftPeerProto peer(String id) {
        return RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(id)).build();
    }
}
