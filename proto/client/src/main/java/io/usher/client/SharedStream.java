package io.usher.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.StreamAssignmentsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One stream of assignments to one broker. Thread-safe; outcomes are delivered outside of its lock. */
final class SharedStream extends ClientCall.Listener<StreamAssignmentsResponse> {
    /** A broker's concurrency limit per stream. Further requests queue here, and can time out or be cancelled. */
    static final int WINDOW = 256;

    /** A broker's limit on calls in flight. */
    static final int MAX_WAITING = 16_384;

    private enum State {
        NEW,
        OPEN,
        /** Takes no more requests, and closes when it has none left. */
        RETIRED,
        CLOSED,
        /** The broker did not accept the stream; requests go as unary calls. */
        REFUSED
    }

    private final Channel channel;
    private final ClientCall<StreamAssignmentsRequest, StreamAssignmentsResponse> call;
    private final Map<Long, PendingAssignment> waiting = new LinkedHashMap<>();
    private final Map<Long, PendingAssignment> sent = new HashMap<>();
    private State state = State.NEW;
    private long lastId;
    private boolean accepted;
    private boolean missedDeadline;

    SharedStream(Channel channel) {
        this.channel = channel;
        // The stream outlives the context of the caller that happens to open it.
        Context before = Context.ROOT.attach();
        try {
            call = channel.newCall(AssignmentServiceGrpc.getStreamAssignmentsMethod(), CallOptions.DEFAULT);
        } finally {
            Context.ROOT.detach(before);
        }
    }

    /** Takes a request; false if it needs another stream. */
    boolean offer(PendingAssignment pending) {
        boolean isRefused;
        synchronized (this) {
            if (state == State.RETIRED || state == State.CLOSED) {
                return false;
            }
            isRefused = state == State.REFUSED;
            if (!isRefused && waiting.size() < MAX_WAITING) {
                enqueue(pending);
                return true;
            }
        }
        if (isRefused) {
            pending.callUnary(channel);
        } else {
            pending.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription(MAX_WAITING + " assignments are already pending in this client; retry later")
                    .asRuntimeException());
        }
        return true;
    }

    private void enqueue(PendingAssignment pending) {
        long id = ++lastId;
        waiting.put(id, pending);
        pending.atDeadline(() -> expire(id));
        if (state == State.NEW) {
            state = State.OPEN;
            call.start(this, new Metadata());
            // The window limits the responses.
            call.request(Integer.MAX_VALUE);
        }
        proceed();
    }

    synchronized void retire() {
        if (state == State.OPEN) {
            state = State.RETIRED;
            proceed();
        }
    }

    private void proceed() {
        while (!waiting.isEmpty() && sent.size() < WINDOW && call.isReady()) {
            Long id = waiting.keySet().iterator().next();
            PendingAssignment pending = Objects.requireNonNull(waiting.remove(id));
            sent.put(id, pending);
            pending.depart();
            call.sendMessage(pending.message(id));
        }
        if (state == State.RETIRED && waiting.isEmpty() && sent.isEmpty()) {
            state = State.CLOSED;
            if (missedDeadline) {
                call.cancel("the broker did not answer in time", null);
            } else {
                call.halfClose();
            }
        }
    }

    /** A broker answers before the deadline, if only with an error: this one may hang, so the stream is retired. */
    private void expire(long id) {
        PendingAssignment late;
        synchronized (this) {
            late = sent.containsKey(id) ? sent.remove(id) : waiting.remove(id);
            if (late == null) {
                return;
            }
            missedDeadline = true;
            retire();
            proceed();
        }
        late.onError(Status.DEADLINE_EXCEEDED
                .withDescription("no answer came in time")
                .asRuntimeException());
    }

    @Override
    public synchronized void onHeaders(Metadata headers) {
        accepted = true;
    }

    @Override
    public synchronized void onReady() {
        proceed();
    }

    @Override
    public void onMessage(StreamAssignmentsResponse response) {
        if (!response.hasResponse() && !response.hasError()) {
            // The deadline ends a request whose outcome is of a kind that this version does not know.
            return;
        }
        PendingAssignment answered;
        synchronized (this) {
            answered = sent.remove(response.getCorrelationId());
            proceed();
        }
        if (answered != null) {
            answered.complete(response);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        List<PendingAssignment> open;
        boolean isRefused;
        synchronized (this) {
            isRefused = !accepted && status.getCode() != Status.Code.UNAVAILABLE;
            state = isRefused ? State.REFUSED : State.CLOSED;
            if (accepted) {
                waiting.values().forEach(PendingAssignment::depart);
            }
            open = new ArrayList<>(sent.values());
            open.addAll(waiting.values());
            sent.clear();
            waiting.clear();
        }
        if (isRefused) {
            open.forEach(pending -> pending.callUnary(channel));
        } else if (!open.isEmpty()) {
            StatusRuntimeException broken = broken(status, trailers);
            open.forEach(pending -> pending.onError(broken));
        }
    }

    /** The end of a stream, as for an expired token, decides none of its requests: each needs another attempt. */
    private static StatusRuntimeException broken(Status status, Metadata trailers) {
        return status.getCode() == Status.Code.UNAVAILABLE
                ? status.asRuntimeException(trailers)
                : Status.UNAVAILABLE
                        .withDescription("the stream ended with " + status.getCode() + ": "
                                + Objects.requireNonNullElse(status.getDescription(), "no reason"))
                        .withCause(status.getCause())
                        .asRuntimeException();
    }
}
