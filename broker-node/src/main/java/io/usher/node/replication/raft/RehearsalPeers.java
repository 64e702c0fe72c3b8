package io.usher.node.replication.raft;

import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;

/**
 * The transport of a {@link Rehearsal}: it has no socket, and answers for the other members, which agree to everything.
 * Ratis creates this type from the name of the class.
 */
public final class RehearsalPeers implements RpcType, ServerFactory, RaftServerRpc {

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(agreement(request.getServerRequest()))
                .setTerm(request.getCandidateTerm())
                .setLastEntry(request.getCandidateLastEntry())
                .build();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        return AppendEntriesReplyProto.newBuilder()
                .setServerReply(agreement(request.getServerRequest()))
                .setTerm(request.getLeaderTerm())
                .setNextIndex(request.getPreviousLog().getIndex() + request.getEntriesCount() + 1)
                .setFollowerCommit(request.getLeaderCommit())
                .build();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
        return StartLeaderElectionReplyProto.newBuilder()
                .setServerReply(agreement(request.getServerRequest()))
                .build();
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("a rehearsal takes no snapshot");
    }

    private static RaftRpcReplyProto agreement(RaftRpcRequestProto request) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(request.getRequestorId())
                .setReplyId(request.getReplyId())
                .setCallId(request.getCallId())
                .setSuccess(true)
                .build();
    }

    @Override
    public String name() {
        return RehearsalPeers.class.getName();
    }

    @Override
    public RpcType getRpcType() {
        return this;
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return this;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        return this;
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved("rehearsal.invalid", 0);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
