package io.usher.node.api.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;

/** Captures the response of a service that is called in-process and answers synchronously. */
public final class ImmediateObserver<R> extends ServerCallStreamObserver<R> {

    private Optional<StatusRuntimeException> failure = Optional.of(Status.INTERNAL
            .withDescription("the service did not answer at once")
            .asRuntimeException());

    /** Returns why the service refused; empty when it did what was asked. */
    public Optional<StatusRuntimeException> failure() {
        return failure;
    }

    @Override
    public void onNext(R answer) {
        // The caller only needs to know that there is one.
    }

    @Override
    public void onCompleted() {
        failure = Optional.empty();
    }

    @Override
    public void onError(Throwable refusal) {
        failure = Optional.of(
                refusal instanceof StatusRuntimeException status
                        ? status
                        : Status.fromThrowable(refusal).asRuntimeException());
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        // It ends before anything could cancel it.
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {
        // One answer is always taken.
    }

    @Override
    public void setCompression(String compression) {
        // Nothing is sent.
    }

    @Override
    public void setMessageCompression(boolean enable) {
        // Nothing is sent.
    }

    @Override
    public void disableAutoInboundFlowControl() {
        // Nothing is received.
    }

    @Override
    public void request(int count) {
        // Nothing is received.
    }
}
