package io.usher.client;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.proto.v1.ResponseHeader;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * A stream of changes.
 *
 * @param method a server-streaming method of {@code usher.v1}
 * @param request the request for changes after a revision
 * @param afterRevision the revision to begin after
 * @param progress the revision up to which a message completes the stream; negative for none
 * @param sink gets every message
 */
public record WatchCall<Q extends Message, A extends Message>(
        MethodDescriptor<Q, A> method,
        LongFunction<Q> request,
        long afterRevision,
        ToLongFunction<A> progress,
        Consumer<A> sink) {

    private static final String AFTER_REVISION = "after_revision";

    /**
     * A watch that begins where the request says, and resumes after the last revision that the sink got.
     *
     * @throws IllegalArgumentException if the request has no {@code after_revision}
     */
    public static <Q extends Message, A extends Message> WatchCall<Q, A> of(
            MethodDescriptor<Q, A> method, Q request, Consumer<A> sink) {
        return new WatchCall<>(
                method,
                revision -> RequestFields.with(request, AFTER_REVISION, revision),
                (Long) RequestFields.get(request, AFTER_REVISION),
                WatchCall::completedRevision,
                sink);
    }

    /** The present objects may take several messages, which complete no revision. */
    private static long completedRevision(Message message) {
        return (Boolean) RequestFields.get(message, "initial")
                ? -1
                : ((ResponseHeader) RequestFields.get(message, "header")).getRevision();
    }
}
