package io.usher.it.campaign;

import io.usher.it.cluster.ServerProcess;
import io.usher.it.history.Violation;
import io.usher.proto.v1.BrokerStatus;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;

/**
 * Checks that a vote survives a power cut. By chance a broker almost never restarts between the requests of two
 * candidates of one term, and clients would seldom notice the second primary. So this class sends both requests itself,
 * in the names of the other brokers. They never learn of the votes, which Raft treats as lost messages.
 */
final class RivalCandidates {
    static final String VOTED_TWICE = "a broker voted twice in one term";

    /** Beyond the terms that the others reach while the voter is cut off. */
    private static final int TERMS_AHEAD = 10;

    private static final int CALL_SECONDS = 5;

    private final LoadedSite site;
    private final ServerProcess voter;
    private final RaftGroupId group;
    private final long term;

    RivalCandidates(LoadedSite site, ServerProcess voter) {
        this.site = site;
        this.voter = voter;
        BrokerStatus status = site.cluster().statusOf(voter);
        this.group = RaftGroupId.valueOf(UUID.fromString(status.getGroup()));
        this.term = status.getTerm() + TERMS_AHEAD;
    }

    /** Asks for both votes, and leaves the voter cut off. */
    Optional<Violation> ask() {
        List<ServerProcess> rivals = site.others(voter).subList(0, 2);
        site.cluster().cutOff(voter);
        site.await("a vote of " + voter, () -> isGranted(rivals.get(0)).orElse(false));
        site.cutPower(voter);
        site.start(voter);
        AtomicBoolean twice = new AtomicBoolean();
        site.await("an answer of " + voter + " to a candidate", () -> {
            Optional<Boolean> granted = isGranted(rivals.get(1));
            granted.ifPresent(twice::set);
            return granted.isPresent();
        });
        return twice.get()
                ? Optional.of(new Violation(VOTED_TWICE, voter + " voted for " + rivals + " in term " + term))
                : Optional.empty();
    }

    /** Empty while the voter does not answer. */
    private Optional<Boolean> isGranted(ServerProcess candidate) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        voter.endpoint().host(), voter.endpoint().port() + 1)
                .usePlaintext()
                .build();
        try {
            RequestVoteReplyProto reply = RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .requestVote(request(candidate));
            return Optional.of(reply.getServerReply().getSuccess());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }

    /** The candidate's log ends in a later term than the voter's, so only an earlier vote is a reason to refuse. */
    private RequestVoteRequestProto request(ServerProcess candidate) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(candidate.id()))
                        .setReplyId(ByteString.copyFromUtf8(voter.id()))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setCandidateTerm(term)
                .setCandidateLastEntry(
                        TermIndexProto.newBuilder().setTerm(term - 1).setIndex(1))
                .build();
    }
}
