package io.usher.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Makes one attempt without blocking: a unary call, or a stream that is cancelled after the wanted message. */
record FirstMessage<Q, A>(MethodDescriptor<Q, A> method, Predicate<A> isWanted) implements Attempts.Sender<Q, A> {

    static <Q, A> FirstMessage<Q, A> of(MethodDescriptor<Q, A> method) {
        return new FirstMessage<>(method, any -> true);
    }

    @Override
    public CompletableFuture<A> send(Channel channel, Q request, long nanos, DepartureProbe probe) {
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(nanos, TimeUnit.NANOSECONDS)
                .withStreamTracerFactory(probe);
        CompletableFuture<A> answer = new CompletableFuture<>();
        // The call outlives the context of its caller.
        Context.ROOT.run(() -> {
            ClientCall<Q, A> call = channel.newCall(method, options);
            ClientCalls.asyncServerStreamingCall(call, request, observer(call, answer));
        });
        return answer;
    }

    private StreamObserver<A> observer(ClientCall<Q, A> call, CompletableFuture<A> answer) {
        return new StreamObserver<>() {
            @Override
            public void onNext(A message) {
                if (isWanted.test(message)
                        && answer.complete(message)
                        && !method.getType().serverSendsOneMessage()) {
                    call.cancel("the wanted message has arrived", null);
                }
            }

            @Override
            public void onError(Throwable cause) {
                answer.completeExceptionally(cause);
            }

            @Override
            public void onCompleted() {
                if (!answer.isDone()) {
                    onError(Status.UNAVAILABLE
                            .withDescription("the stream ended")
                            .asRuntimeException());
                }
            }
        };
    }
}
