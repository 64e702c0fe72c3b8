package io.usher.client;

import com.google.protobuf.Duration;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.StreamAssignmentsResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One attempt at an assignment until it has its outcome, from a stream or from a unary call. Thread-safe. */
final class PendingAssignment implements StreamObserver<AssignSessionResponse> {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final AssignSessionRequest request;
    private final Deadline deadline;
    private final DepartureProbe probe;
    private final CompletableFuture<AssignSessionResponse> answer = new CompletableFuture<>();
    private volatile @Nullable Future<?> timeout;

    PendingAssignment(AssignSessionRequest request, long nanos, DepartureProbe probe) {
        this.request = request;
        this.deadline = Deadline.after(nanos, TimeUnit.NANOSECONDS);
        this.probe = probe;
    }

    CompletableFuture<AssignSessionResponse> answer() {
        return answer;
    }

    /** Runs a task at the deadline, unless the outcome comes earlier. */
    void atDeadline(Runnable task) {
        timeout = ClientTimer.after(deadline.timeRemaining(TimeUnit.NANOSECONDS), task);
    }

    /** Records that the broker was reached. */
    void depart() {
        probe.depart();
    }

    /** Returns the message for a stream, with the time that is left now. */
    StreamAssignmentsRequest message(long id) {
        long left = Math.max(1, deadline.timeRemaining(TimeUnit.NANOSECONDS));
        return StreamAssignmentsRequest.newBuilder()
                .setCorrelationId(id)
                .setRequest(request)
                .setTimeout(Duration.newBuilder()
                        .setSeconds(left / NANOS_PER_SECOND)
                        .setNanos((int) (left % NANOS_PER_SECOND)))
                .build();
    }

    void callUnary(Channel channel) {
        CallOptions options = CallOptions.DEFAULT.withDeadline(deadline).withStreamTracerFactory(probe);
        try {
            Context.ROOT.run(() -> ClientCalls.asyncUnaryCall(
                    channel.newCall(SessionServiceGrpc.getAssignSessionMethod(), options), request, this));
        } catch (RuntimeException e) {
            // An interceptor has failed, such as the supplier of a token.
            onError(e);
        }
    }

    void complete(StreamAssignmentsResponse response) {
        if (response.hasResponse()) {
            onNext(response.getResponse());
        } else {
            onError(StatusProto.toStatusRuntimeException(response.getError()));
        }
    }

    @Override
    public void onNext(AssignSessionResponse response) {
        cancelTimeout();
        answer.complete(response);
    }

    @Override
    public void onError(Throwable cause) {
        cancelTimeout();
        answer.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {
        if (!answer.isDone()) {
            onError(Status.INTERNAL
                    .withDescription("the call ended without an answer")
                    .asRuntimeException());
        }
    }

    private void cancelTimeout() {
        Future<?> task = timeout;
        if (task != null) {
            task.cancel(false);
        }
    }
}
