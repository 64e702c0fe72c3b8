package io.usher.node.peer;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.primary.HostPings;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingLink;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.PeerEndpoint;
import io.usher.proto.internal.v1.GetFingerprintRequest;
import io.usher.proto.internal.v1.GetFingerprintResponse;
import io.usher.proto.internal.v1.GetTermRequest;
import io.usher.proto.internal.v1.GetTermResponse;
import io.usher.proto.internal.v1.PeerFailure;
import io.usher.proto.internal.v1.PeerServiceGrpc;
import io.usher.proto.internal.v1.PingHostsRequest;
import io.usher.proto.internal.v1.PingHostsResponse;
import io.usher.proto.internal.v1.ReadIndexRequest;
import io.usher.proto.internal.v1.ReadIndexResponse;
import io.usher.proto.internal.v1.SubmitRequest;
import io.usher.proto.internal.v1.SubmitResponse;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives the calls of other brokers and passes them to this broker's endpoint. */
final class PeerService extends PeerServiceGrpc.PeerServiceImplBase {

    private static final int MAX_ITEMS = 1024;

    /** For a caller that set no deadline; Usher's brokers always do. */
    private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);

    private final BrokerId self;
    private final PeerEndpoint endpoint;
    private final HostPings pings;

    PeerService(BrokerId self, PeerEndpoint endpoint, HostPings pings) {
        this.self = self;
        this.endpoint = endpoint;
        this.pings = pings;
    }

    @Override
    public void submit(SubmitRequest request, StreamObserver<SubmitResponse> observer) {
        if (tooMany(request.getItemsCount(), MAX_ITEMS, observer)) {
            return;
        }
        endpoint.submit(PeerMessages.commands(request))
                .thenApply(PeerMessages::response)
                .whenComplete((response, failure) -> answer(observer, response, failure));
    }

    @Override
    public void readIndex(ReadIndexRequest request, StreamObserver<ReadIndexResponse> observer) {
        endpoint.readIndex(deadline())
                .handle((index, failure) -> failure == null
                        ? ReadIndexResponse.newBuilder().setIndex(index).build()
                        : ReadIndexResponse.newBuilder()
                                .setFailure(PeerFailure.PEER_FAILURE_NOT_PRIMARY)
                                .build())
                .whenComplete((response, failure) -> answer(observer, response, failure));
    }

    @Override
    public void getTerm(GetTermRequest request, StreamObserver<GetTermResponse> observer) {
        OptionalLong term = endpoint.term(request.getGroup());
        if (term.isEmpty()) {
            refuseOtherGroup(observer);
            return;
        }
        observer.onNext(GetTermResponse.newBuilder()
                .setBroker(self.value())
                .setTerm(term.getAsLong())
                .build());
        observer.onCompleted();
    }

    @Override
    public void getFingerprint(GetFingerprintRequest request, StreamObserver<GetFingerprintResponse> observer) {
        if (endpoint.term(request.getGroup()).isEmpty()) {
            refuseOtherGroup(observer);
            return;
        }
        endpoint.fingerprint(request.getRevision())
                .thenApply(FingerprintMessages::toProto)
                .whenComplete((response, failure) -> answer(observer, response, failure));
    }

    private static void refuseOtherGroup(StreamObserver<?> observer) {
        observer.onError(Status.UNAVAILABLE
                .withDescription("this broker is starting, or belongs to another Raft group")
                .asRuntimeException());
    }

    @Override
    public void pingHosts(PingHostsRequest request, StreamObserver<PingHostsResponse> observer) {
        if (tooMany(request.getPingsCount(), PingLink.MAX_PINGS, observer)) {
            return;
        }
        if (!endpoint.leading()) {
            observer.onNext(PingMessages.failure(AttemptFailure.NOT_PRIMARY));
            observer.onCompleted();
            return;
        }
        Deadline deadline = deadline();
        List<CompletableFuture<PingAnswer>> answers = PingMessages.pings(request).stream()
                .map(ping -> pings.ping(ping, deadline).toCompletableFuture())
                .toList();
        CompletionStage<PingHostsResponse> response = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .handle((all, failure) -> failure == null
                        ? PingMessages.response(
                                answers.stream().map(CompletableFuture::join).toList())
                        : PingMessages.failure(AttemptFailure.NOT_PRIMARY));
        response.whenComplete((sent, failure) -> answer(observer, sent, failure));
    }

    private static Deadline deadline() {
        io.grpc.Deadline deadline = Context.current().getDeadline();
        return Deadline.after(
                deadline == null ? DEFAULT_DEADLINE : Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
    }

    private static boolean tooMany(int items, int limit, StreamObserver<?> observer) {
        if (items <= limit) {
            return false;
        }
        observer.onError(Status.INVALID_ARGUMENT
                .withDescription("a call must have at most " + limit + " items, found " + items)
                .asRuntimeException());
        return true;
    }

    static <T> void answer(StreamObserver<T> observer, T response, @Nullable Throwable failure) {
        if (failure == null) {
            observer.onNext(response);
            observer.onCompleted();
        } else {
            observer.onError(Status.INTERNAL
                    .withDescription("the primary failed to answer a peer")
                    .withCause(failure)
                    .asRuntimeException());
        }
    }
}
