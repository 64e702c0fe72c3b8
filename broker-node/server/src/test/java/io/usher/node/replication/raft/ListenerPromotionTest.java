package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicaStatus.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.ProtoUtils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ListenerPromotionTest {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStandbyGetsItsVoteJustWhenItsElectionTimerFires(@TempDir Path folder) throws IOException {
        try (TestSite site = new TestSite(folder, TestSite.RARE_SNAPSHOTS, 1)) {
            Peer standby = site.startJoiningBroker("b4");
            Replication broker = site.broker(standby.id());
            RaftServer.Division division = broker.division().orElseThrow();
            AppendEntriesRequestProto promotion =
                    promotion(division, RaftNode.raftPeer(TestSite.peers(1).get(0)));

            CompletableFuture<AppendEntriesReplyProto> reply;
            synchronized (division) {
                Awaitility.await().until(() -> timerIsBlocked(division));
                reply = ((RaftServerAsynchronousProtocol) division).appendEntriesAsync(promotion);
            }

            assertThat(TestSite.join(reply).getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
            assertThat(broker.status().role()).isIn(Role.SECONDARY, Role.CANDIDATE);
        }
    }

    /** The entry with which a primary makes this standby a voter. */
    private static AppendEntriesRequestProto promotion(RaftServer.Division standby, RaftPeer primary) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(primary.getId().toByteString())
                        .setReplyId(standby.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                standby.getMemberId().getGroupId())))
                .setLeaderTerm(1)
                .setLeaderCommit(-1)
                .addEntries(LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                                .addPeers(primary.getRaftPeerProto())
                                .addPeers(standby.getPeer().getRaftPeerProto())))
                .build();
    }

    private static boolean timerIsBlocked(RaftServer.Division division) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(division.getMemberId() + "-FollowerState"))
                .anyMatch(thread -> thread.getState() == Thread.State.BLOCKED);
    }
}
