package io.usher.node.peer;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Forwards calls to the primary over gRPC, on the peer address, where brokers trust each other. A call to a broker that
 * no longer leads is cancelled after a while: if its machine is off, the call would never end by itself. Thread-safe.
 */
public final class GrpcForwarder implements PrimaryCalls.Forwarder {

    private static final Duration LOOK = Duration.ofMillis(100);
    /**
     * Checks after which a call is cancelled. A primary that hands over the leadership, perhaps by that very call,
     * still answers.
     */
    private static final int GRACE_CHECKS = 10;

    private final Supplier<Optional<Peer>> primary;
    private final PeerChannels channels;

    /** @param primary the other broker that leads at present, as far as this one knows */
    public GrpcForwarder(Supplier<Optional<Peer>> primary, PeerChannels channels) {
        this.primary = primary;
        this.channels = channels;
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> pass(
            MethodDescriptor<Q, A> method, Q request, Deadline deadline) {
        Optional<Peer> target = primary.get();
        if (target.isEmpty()) {
            return CompletableFuture.failedFuture(new ReplicationException(
                    Meaning.NO_PRIMARY, "this broker knows of no other broker that is the primary"));
        }
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(
                Math.max(1, deadline.remaining().toMillis()), TimeUnit.MILLISECONDS);
        ListenableFuture<A> answer = ClientCalls.futureUnaryCall(
                ClientInterceptors.intercept(channels.channel(target.get()), new OriginHeader())
                        .newCall(method, options),
                request);
        CompletableFuture<A> passed = GrpcPeerLink.stage(answer).toCompletableFuture();
        follow(target.get(), passed, GRACE_CHECKS);
        // A cancelled call needs no answer.
        var _ = passed.whenComplete((done, failure) -> answer.cancel(true));
        return passed;
    }

    private void follow(Peer asked, CompletableFuture<?> passed, int checksLeft) {
        CompletableFuture.delayedExecutor(LOOK.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (passed.isDone()) {
                        return;
                    }
                    if (primary.get().equals(Optional.of(asked))) {
                        follow(asked, passed, GRACE_CHECKS);
                    } else if (checksLeft > 1) {
                        follow(asked, passed, checksLeft - 1);
                    } else {
                        passed.completeExceptionally(new ReplicationException(
                                Meaning.OUTCOME_UNKNOWN,
                                "broker " + asked.id() + " is no longer the primary, and has not answered"));
                    }
                });
    }
}
