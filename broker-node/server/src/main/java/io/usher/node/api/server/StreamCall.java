package io.usher.node.api.server;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.call.CallLog;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.web.StreamedReply;
import java.util.concurrent.CompletableFuture;

/** The same as {@link UnaryCall} for a stream of answers whose handler waits until the call is ready. Thread-safe. */
final class StreamCall<Q, R> extends ServerCall<Q, R> implements StreamedReply.Source {

    private static final CallLog CALL_LOG = new CallLog();

    private final ServerMethodDefinition<Q, R> method;
    private final Attributes attributes;
    private final StreamedReply reply;
    private final CancellableContext context = Context.ROOT.withCancellation();
    private final CompletableFuture<Status.Code> end = new CompletableFuture<>();
    private final SynchronizationContext events =
            new SynchronizationContext((thread, failure) -> StatusMapping.close(this, StatusMapping.toStatus(failure)));

    /** Used within {@link #events} only. */
    private Listener<Q> handler = new Listener<>() {};

    private volatile boolean ready = true;
    private volatile boolean cancelled;

    StreamCall(ServerMethodDefinition<Q, R> method, Attributes connection, StreamedReply reply) {
        this.method = method;
        this.attributes = connection.toBuilder().set(CallMetrics.END, end::join).build();
        this.reply = reply;
    }

    /** Delivers the request unless the call was refused meanwhile. */
    void begin(Metadata headers, UnaryDispatcher.Body body) {
        tell(() -> {
            handler = CALL_LOG.interceptCall(this, headers, method.getServerCallHandler());
            if (!end.isDone()) {
                handler.onMessage(UnaryCall.request(getMethodDescriptor(), body));
                handler.onHalfClose();
            }
        });
    }

    private void tell(Runnable event) {
        events.execute(() -> context.run(event));
    }

    @Override
    public void request(int messages) {
        // There is exactly one request, which is delivered in any case.
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The reply has those of HTTP.
    }

    @Override
    public void sendMessage(R message) {
        ready = false;
        reply.send((Message) message, this);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void requestNext() {
        ready = true;
        tell(() -> {
            if (!end.isDone()) {
                handler.onReady();
            }
        });
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (end.complete(status.getCode())) {
            reply.end(StatusProto.fromStatusAndTrailers(status, trailers));
            finish(() -> handler.onComplete());
        }
    }

    @Override
    public void cancel() {
        if (end.complete(Status.Code.CANCELLED)) {
            cancelled = true;
            finish(() -> handler.onCancel());
        }
    }

    private void finish(Runnable lastEvent) {
        tell(lastEvent);
        events.execute(() -> context.cancel(null));
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }
}
