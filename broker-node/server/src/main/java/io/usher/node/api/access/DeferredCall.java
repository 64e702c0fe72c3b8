package io.usher.node.api.access;

import io.grpc.Context;
import io.grpc.ServerCall;
import io.grpc.SynchronizationContext;
import io.usher.node.api.error.StatusMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Holds back the events of a call until its caller is known, and then hands them to its handler. Thread-safe. */
final class DeferredCall<Q> extends ServerCall.Listener<Q> {

    private final Context context = Context.current();
    private final SynchronizationContext order;

    /** Few: gRPC delivers no message before the handler has asked for it. */
    private final List<Consumer<ServerCall.Listener<Q>>> early = new ArrayList<>();

    private Optional<ServerCall.Listener<Q>> handler = Optional.empty();

    private DeferredCall(ServerCall<Q, ?> call) {
        order = new SynchronizationContext(
                (thread, failure) -> StatusMapping.close(call, StatusMapping.toStatus(failure)));
    }

    /**
     * Starts a call when a read has answered. A failure of the read or of the start ends the call.
     *
     * @param start runs in the context of the call
     */
    static <Q, T> ServerCall.Listener<Q> after(
            CompletionStage<T> read, ServerCall<Q, ?> call, Function<T, ServerCall.Listener<Q>> start) {
        DeferredCall<Q> deferred = new DeferredCall<>(call);
        read.whenComplete((found, failure) -> deferred.inOrder(() -> {
            if (failure == null) {
                deferred.begin(start.apply(found));
            } else {
                StatusMapping.close(call, StatusMapping.toStatus(failure));
            }
        }));
        return deferred;
    }

    private void begin(ServerCall.Listener<Q> started) {
        handler = Optional.of(started);
        early.forEach(event -> event.accept(started));
        early.clear();
    }

    private void inOrder(Runnable task) {
        order.execute(context.wrap(task));
    }

    private void deliver(Consumer<ServerCall.Listener<Q>> event) {
        inOrder(() -> handler.ifPresentOrElse(event, () -> early.add(event)));
    }

    @Override
    public void onMessage(Q message) {
        deliver(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        deliver(ServerCall.Listener::onHalfClose);
    }

    @Override
    public void onCancel() {
        deliver(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
        deliver(ServerCall.Listener::onComplete);
    }

    @Override
    public void onReady() {
        deliver(ServerCall.Listener::onReady);
    }
}
