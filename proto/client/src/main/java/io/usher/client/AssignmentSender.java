package io.usher.client;

import io.grpc.Channel;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends assignments over one stream for each channel, or as unary calls where a broker refuses the stream. For programs
 * that choose the broker and repeat attempts themselves; {@link SiteClient#assign} does both. Thread-safe.
 */
public final class AssignmentSender {
    /**
     * A stream takes requests for this long, and a refused one is not tried again earlier. Less than the minute that a
     * broker gives the calls of a connection that it renews; and an idle client keeps no stream.
     */
    private static final Duration STREAM_AGE = Duration.ofSeconds(30);

    /** Brokers refuse a larger request, and end the stream of a much larger one. */
    private static final int LARGEST_REQUEST = 64 << 10;

    private final Map<Channel, SharedStream> streams = new ConcurrentHashMap<>();

    /**
     * Makes one attempt. It fails like a unary call, with a {@link io.grpc.StatusRuntimeException}: with UNAVAILABLE if
     * the stream breaks. Dependent stages run on the thread that delivers all answers of the stream, and must not
     * block.
     *
     * @param request without a request id it goes as a unary call, since one of a refused stream is sent twice
     */
    public CompletableFuture<AssignSessionResponse> assign(
            Channel channel, AssignSessionRequest request, Duration timeout) {
        return assign(channel, request, timeout.toNanos(), new DepartureProbe());
    }

    CompletableFuture<AssignSessionResponse> assign(
            Channel channel, AssignSessionRequest request, long nanos, DepartureProbe probe) {
        PendingAssignment pending = new PendingAssignment(request, nanos, probe);
        if (request.getRequestId().isEmpty() || request.getSerializedSize() > LARGEST_REQUEST) {
            pending.callUnary(channel);
            return pending.answer();
        }
        SharedStream stream = streams.computeIfAbsent(channel, this::open);
        while (!stream.offer(pending)) {
            streams.remove(channel, stream);
            stream = streams.computeIfAbsent(channel, this::open);
        }
        return pending.answer();
    }

    private SharedStream open(Channel channel) {
        SharedStream stream = new SharedStream(channel);
        var _ = ClientTimer.after(STREAM_AGE.toNanos(), () -> {
            streams.remove(channel, stream);
            stream.retire();
        });
        return stream;
    }
}
