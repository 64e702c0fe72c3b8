package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Completes a future with the first answer of a call, or with what went wrong. */
public record FirstAnswer<T>(CompletableFuture<T> answer) implements StreamObserver<T> {

    @Override
    public void onNext(T response) {
        answer.complete(response);
    }

    @Override
    public void onError(Throwable thrown) {
        answer.completeExceptionally(thrown);
    }

    @Override
    public void onCompleted() {}
}
