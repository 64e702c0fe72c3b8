package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.LogEnd;
import io.usher.node.replication.PreVote;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The part of a broker in elections: its questions to other voters and its requests to Ratis. Thread-safe. */
final class RaftElections {

    private final AtomicLong lastCall = new AtomicLong();
    private final RaftServer server;
    private final RaftGroupId groupId;
    private final BrokerId self;

    RaftElections(RaftServer server, RaftGroupId groupId, BrokerId self) {
        this.server = server;
        this.groupId = groupId;
        this.self = self;
    }

    /** Ratis grants no pre-vote while it hears a primary, and does not record a pre-vote. */
    PreVote preVote(BrokerId other, LogEnd own) throws IOException {
        RequestVoteReplyProto reply = server.getServerRpc()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(request(self, RaftPeerId.valueOf(other.value())))
                        .setCandidateTerm(division().getInfo().getCurrentTerm())
                        .setCandidateLastEntry(
                                TermIndex.valueOf(own.term(), own.index()).toProto())
                        .setPreVote(true)
                        .build());
        return new PreVote(reply.getServerReply().getSuccess(), logEnd(TermIndex.valueOf(reply.getLastEntry())));
    }

    private TermIndex lastEntry() throws IOException {
        TermIndex last = division().getRaftLog().getLastEntryTermIndex();
        if (last == null) {
            throw new IOException("the log is empty");
        }
        return last;
    }

    /** The last entry in the log of this broker. */
    LogEnd logEnd() throws IOException {
        return logEnd(lastEntry());
    }

    private static LogEnd logEnd(TermIndex last) {
        return new LogEnd(last.getTerm(), last.getIndex());
    }

    /** Time since the last message of the primary; zero while an append of it is being processed. */
    Duration silence() throws IOException {
        FollowerInfoProto follower = division().getInfo().getRoleInfoProto().getFollowerInfo();
        return follower.getOutstandingOp() > 0
                ? Duration.ZERO
                : Duration.ofMillis(follower.getLeaderInfo().getLastRpcElapsedTimeMs());
    }

    private RaftRpcRequestProto request(BrokerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from.value()))
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(groupId.toByteString()))
                .setCallId(lastCall.incrementAndGet())
                .build();
    }

    /**
     * Begins an election although the election timeout has not passed, as a primary requests in a leadership transfer.
     * Ratis refuses when it follows another primary by now.
     */
    void standAgainst(BrokerId primary) throws IOException {
        server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(request(primary, server.getId()))
                .setLeaderLastEntry(lastEntry().toProto())
                .build());
    }

    private RaftServer.Division division() throws IOException {
        return server.getDivision(groupId);
    }
}
