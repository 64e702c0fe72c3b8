package io.usher.node.api.server;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context.CancellableContext;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.call.CallLog;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.server.UnaryDispatcher.Answer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One unary call that does not use a gRPC transport. Its handler gets the same events in the same order. Thread-safe.
 */
final class UnaryCall<Q, R> extends ServerCall<Q, R> {

    private static final CallLog CALL_LOG = new CallLog();

    private final MethodDescriptor<Q, R> method;
    private final Attributes attributes;
    private final CancellableContext context;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    /** The handler gets one event after another, as it expects, whatever thread it answers on. */
    private final SynchronizationContext events =
            new SynchronizationContext((thread, failure) -> StatusMapping.close(this, StatusMapping.toStatus(failure)));

    /** Used within {@link #events} only. */
    private Listener<Q> handler = new Listener<>() {};

    private volatile Optional<R> message = Optional.empty();
    private volatile boolean cancelled;

    private UnaryCall(MethodDescriptor<Q, R> method, Attributes attributes, CancellableContext context) {
        this.method = method;
        this.attributes =
                attributes.toBuilder().set(CallMetrics.END, this::code).build();
        this.context = context;
    }

    /**
     * Starts a call. The answer never completes exceptionally, and may come on any thread.
     *
     * @param context context of the call; has its deadline, and ends with it
     */
    static <Q, R> CompletionStage<Answer> start(
            ServerMethodDefinition<Q, R> method,
            Attributes connection,
            CancellableContext context,
            Metadata headers,
            UnaryDispatcher.Body body) {
        UnaryCall<Q, R> call = new UnaryCall<>(method.getMethodDescriptor(), connection, context);
        call.begin(method.getServerCallHandler(), headers, body);
        return call.answer;
    }

    /** Delivers the message unless the call was refused meanwhile. */
    private void begin(ServerCallHandler<Q, R> start, Metadata headers, UnaryDispatcher.Body body) {
        tell(() -> {
            handler = CALL_LOG.interceptCall(this, headers, start);
            context.addListener(ended -> expire(), Runnable::run);
            if (!answer.isDone()) {
                Q request = request(method, body);
                handler.onMessage(request);
                handler.onHalfClose();
            }
        });
    }

    @SuppressWarnings("unchecked") // Of the kind that was asked for.
    static <Q> Q request(MethodDescriptor<Q, ?> method, UnaryDispatcher.Body body) {
        if (method.getRequestMarshaller() instanceof PrototypeMarshaller<?> known
                && known.getMessagePrototype() instanceof Message kind) {
            return (Q) body.read(kind);
        }
        throw new IllegalStateException(method.getFullMethodName() + " takes no message of Protocol Buffers");
    }

    private void tell(Runnable event) {
        events.execute(() -> context.run(event));
    }

    @Override
    public void request(int messages) {
        // There is exactly one message, which is delivered in any case.
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // Handlers of unary calls send none.
    }

    @Override
    public void sendMessage(R answered) {
        message = Optional.of(answered);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (answer.complete(end(status, trailers))) {
            tell(() -> handler.onComplete());
            events.execute(() -> context.cancel(null));
        }
    }

    private Answer end(Status status, Metadata trailers) {
        if (status.isOk() && message.isPresent() && message.get() instanceof Message done) {
            return new Answer.Done(done);
        }
        Status failure = status.isOk() ? Status.INTERNAL.withDescription("the call ended without an answer") : status;
        return new Answer.Failed(StatusProto.fromStatusAndTrailers(failure, trailers));
    }

    /** Returns the status code of a call that has ended. */
    private Status.Code code() {
        return answer.join() instanceof Answer.Failed failed
                ? Status.fromCodeValue(failed.status().getCode()).getCode()
                : Status.Code.OK;
    }

    /** The caller has given up. Services usually answer earlier, since they know the deadline. */
    private void expire() {
        Status status = Status.DEADLINE_EXCEEDED.withDescription(
                "no answer came in time; try again with the same request id and more time");
        if (answer.complete(end(status, new Metadata()))) {
            cancelled = true;
            tell(() -> handler.onCancel());
        }
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return method;
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }
}
