package io.usher.node.api.server;

import com.google.protobuf.Duration;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.server.UnaryDispatcher.Answer;
import io.usher.node.wire.ConnectionThreads;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.StreamAssignmentsResponse;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One stream of assignments. Each request becomes a unary call with the connection and the headers of the stream, and
 * so passes the same log, metrics, limits and authorization. Thread-safe.
 */
final class AssignmentStream extends ServerCall.Listener<StreamAssignmentsRequest> {

    /** Asking the transport for more is a task for another thread, so it is done for this many requests at once. */
    static final int STEP = 32;

    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private final ServerCall<?, StreamAssignmentsResponse> call;
    private final Attributes connection;
    private final Metadata headers;
    private final ServerMethodDefinition<?, ?> assignSession;
    private final Consumer<AssignmentStream> onEnd;
    private final @Nullable Deadline ofStream = Context.current().getDeadline();
    private final ScheduledExecutorService timer = ConnectionThreads.timer();

    private int underWay;
    /** Answered requests for which no replacements have been requested from the transport yet. */
    private int answered;

    private boolean halfClosed;
    private boolean stopping;
    private boolean ended;

    /** @param onEnd called when the transport has let go of the stream */
    AssignmentStream(
            ServerCall<?, StreamAssignmentsResponse> call,
            Metadata headers,
            ServerMethodDefinition<?, ?> assignSession,
            Consumer<AssignmentStream> onEnd) {
        this.call = call;
        this.connection = call.getAttributes();
        this.headers = headers;
        this.assignSession = assignSession;
        this.onEnd = onEnd;
    }

    /** The headers tell the client that the stream was accepted. */
    synchronized void begin() {
        if (!ended) {
            call.sendHeaders(new Metadata());
            call.request(ServerLimits.ASSIGNMENTS_PER_STREAM + STEP);
        }
    }

    /** Ends the stream when the requests in progress are answered. */
    synchronized void stop() {
        stopping = true;
        proceed();
    }

    @Override
    public void onMessage(StreamAssignmentsRequest item) {
        long id = item.getCorrelationId();
        CancellableContext context;
        try {
            admit();
            context = context(item);
        } catch (ApiException | InvalidFieldsException e) {
            answer(id, Answer.Failed.of(e));
            return;
        }
        UnaryCall.start(assignSession, connection, context, headers, kind -> item.getRequest())
                .thenAccept(answer -> answer(id, answer));
    }

    private synchronized void admit() {
        underWay++;
        if (stopping) {
            throw notReady();
        }
    }

    /** Not a child of the stream's context: a call that is in progress counts until it is decided. */
    private CancellableContext context(StreamAssignmentsRequest item) {
        Deadline deadline = ofStream;
        if (item.hasTimeout()) {
            Deadline own = after(item.getTimeout());
            deadline = deadline == null ? own : own.minimum(deadline);
        }
        return deadline == null ? Context.ROOT.withCancellation() : Context.ROOT.withDeadline(deadline, timer);
    }

    private static Deadline after(Duration timeout) {
        long seconds = timeout.getSeconds();
        int nanos = timeout.getNanos();
        if (seconds < 0 || nanos < 0 || nanos >= NANOS_PER_SECOND || (seconds == 0 && nanos == 0)) {
            throw InvalidFieldsException.of(
                    "timeout", "must be a positive duration, found " + seconds + " s and " + nanos + " ns");
        }
        return Deadline.after(Math.min(seconds, Integer.MAX_VALUE) * NANOS_PER_SECOND + nanos, TimeUnit.NANOSECONDS);
    }

    private void answer(long id, Answer answer) {
        StreamAssignmentsResponse.Builder response =
                StreamAssignmentsResponse.newBuilder().setCorrelationId(id);
        if (answer instanceof Answer.Done done) {
            response.setResponse((AssignSessionResponse) done.message());
        } else {
            response.setError(((Answer.Failed) answer).status());
        }
        send(response.build());
    }

    private synchronized void send(StreamAssignmentsResponse response) {
        underWay--;
        answered++;
        if (!ended && !call.isCancelled()) {
            call.sendMessage(response);
            proceed();
        }
    }

    /** Reads on only while the client reads, which bounds the responses that wait in memory. */
    private void proceed() {
        if (ended) {
            return;
        }
        if (underWay == 0 && halfClosed) {
            ended = true;
            call.close(Status.OK, new Metadata());
        } else if (underWay == 0 && stopping) {
            ended = true;
            StatusMapping.close(call, StatusMapping.toStatus(notReady()));
        } else if (answered >= STEP && call.isReady()) {
            int more = answered;
            answered = 0;
            call.request(more);
        }
    }

    @Override
    public synchronized void onReady() {
        proceed();
    }

    @Override
    public synchronized void onHalfClose() {
        halfClosed = true;
        proceed();
    }

    @Override
    public void onCancel() {
        onComplete();
    }

    @Override
    public void onComplete() {
        synchronized (this) {
            ended = true;
        }
        onEnd.accept(this);
    }

    private static ApiException notReady() {
        return ApiException.of(ErrorReason.ERROR_REASON_NOT_READY);
    }
}
