package io.usher.node.peer;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.primary.Reachability;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.GetReadinessRequest;
import io.usher.proto.internal.v1.GetReadinessResponse;
import io.usher.proto.internal.v1.ProbeBrokerRequest;
import io.usher.proto.internal.v1.ProbeBrokerResponse;
import io.usher.proto.internal.v1.ProbeServiceGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Probes the peer ports of members, for this broker and for others, and has others do so. Thread-safe. */
public final class PeerProbes extends ProbeServiceGrpc.ProbeServiceImplBase implements Reachability.Probes {

    /** A linearizable read does not wait longer for an answer of the primary. */
    private static final Duration PROBE = Duration.ofSeconds(1);

    private static final Duration QUESTION = PROBE.multipliedBy(3);

    private final GroupControl control;
    private final String raftGroup;
    private final PeerChannels channels;
    private final Supplier<CompletionStage<Boolean>> readiness;

    /** @param readiness whether this broker is ready to lead */
    public PeerProbes(
            GroupControl control,
            String raftGroup,
            PeerChannels channels,
            Supplier<CompletionStage<Boolean>> readiness) {
        this.control = control;
        this.raftGroup = raftGroup;
        this.channels = channels;
        this.readiness = readiness;
    }

    @Override
    public CompletionStage<Boolean> reaches(Peer from, Peer to) {
        if (from.id().equals(control.self())) {
            return probe(to);
        }
        return GrpcPeerLink.shared(() -> ProbeServiceGrpc.newFutureStub(channels.channel(from))
                        .withDeadlineAfter(QUESTION.toMillis(), TimeUnit.MILLISECONDS)
                        .probeBroker(ProbeBrokerRequest.newBuilder()
                                .setBroker(to.id().value())
                                .build()))
                .thenApply(ProbeBrokerResponse::getReached);
    }

    @Override
    public void probeBroker(ProbeBrokerRequest request, StreamObserver<ProbeBrokerResponse> observer) {
        Optional<Peer> member = control.members().find(new BrokerId(request.getBroker()));
        if (member.isEmpty()) {
            observer.onError(Status.NOT_FOUND
                    .withDescription("this broker knows no member " + request.getBroker())
                    .asRuntimeException());
            return;
        }
        probe(member.get())
                .thenApply(reached ->
                        ProbeBrokerResponse.newBuilder().setReached(reached).build())
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    /** Asks another broker whether it is ready to lead. One that does not answer is not. */
    public CompletionStage<Boolean> isReady(Peer other) {
        return GrpcPeerLink.shared(() -> ProbeServiceGrpc.newFutureStub(channels.channel(other))
                        .withDeadlineAfter(PROBE.toMillis(), TimeUnit.MILLISECONDS)
                        .getReadiness(GetReadinessRequest.getDefaultInstance()))
                .thenApply(GetReadinessResponse::getReady)
                .exceptionally(unanswered -> false);
    }

    @Override
    public void getReadiness(GetReadinessRequest request, StreamObserver<GetReadinessResponse> observer) {
        readiness
                .get()
                .thenApply(ready ->
                        GetReadinessResponse.newBuilder().setReady(ready).build())
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    /** Over the connection that forwarded calls use. */
    private CompletionStage<Boolean> probe(Peer member) {
        return new GrpcPeerLink(channels)
                .term(member, raftGroup, Deadline.after(PROBE))
                .handle((term, failure) -> failure == null);
    }
}
