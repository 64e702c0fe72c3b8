package io.usher.node.peer;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Context;
import io.grpc.Status;
import io.usher.node.replication.AttemptResult;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ForwardedCommand;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.proto.internal.v1.GetFingerprintRequest;
import io.usher.proto.internal.v1.GetTermRequest;
import io.usher.proto.internal.v1.ReadIndexRequest;
import io.usher.proto.internal.v1.ReadIndexResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls other brokers over gRPC. Thread-safe. */
public final class GrpcPeerLink implements PeerLink {

    private final PeerChannels channels;

    public GrpcPeerLink(PeerChannels channels) {
        this.channels = channels;
    }

    @Override
    public CompletionStage<List<AttemptResult>> submit(Peer primary, List<ForwardedCommand> commands) {
        long longest = commands.stream()
                .mapToLong(command -> command.deadline().remaining().toMillis())
                .max()
                .orElse(0);
        return shared(() -> channels.stub(primary, longest).submit(PeerMessages.request(commands)))
                .thenApply(PeerMessages::results);
    }

    @Override
    public CompletionStage<Long> readIndex(Peer primary, Deadline deadline) {
        return quick(
                        primary,
                        () -> channels.stub(primary, deadline.remaining().toMillis())
                                .readIndex(ReadIndexRequest.getDefaultInstance()))
                .thenCompose(GrpcPeerLink::index);
    }

    @Override
    public CompletionStage<Long> term(Peer broker, String group, Deadline deadline) {
        long millis = deadline.remaining().toMillis();
        return quick(
                        broker,
                        () -> channels.stub(broker, millis)
                                // Many reads wait for the answer, and processing it takes little time.
                                .withExecutor(MoreExecutors.directExecutor())
                                .getTerm(GetTermRequest.newBuilder()
                                        .setGroup(group)
                                        .build()))
                .thenApply(response -> termOf(broker, response.getBroker(), response.getTerm()));
    }

    @Override
    public CompletionStage<Fingerprint> fingerprint(Peer broker, String group, long revision, Deadline deadline) {
        GetFingerprintRequest request = GetFingerprintRequest.newBuilder()
                .setGroup(group)
                .setRevision(revision)
                .build();
        return shared(() ->
                        channels.stub(broker, deadline.remaining().toMillis()).getFingerprint(request))
                .thenApply(FingerprintMessages::fromProto);
    }

    /** Makes a short call. Without an answer in time the connection may be dead, so the next call opens a new one. */
    private <T> CompletionStage<T> quick(Peer broker, Supplier<ListenableFuture<T>> call) {
        return shared(call).exceptionallyCompose(failure -> {
            if (codeOf(failure) != Status.Code.DEADLINE_EXCEEDED) {
                return CompletableFuture.failedFuture(failure);
            }
            channels.drop(broker.peerAddress());
            return CompletableFuture.failedFuture(
                    new ReplicationException(Meaning.EXPIRED, "broker " + broker.id() + " did not answer in time"));
        });
    }

    /**
     * Makes a call whose answer many callers share: it must not be cancelled together with the call that started it.
     */
    static <T> CompletionStage<T> shared(Supplier<ListenableFuture<T>> call) {
        Context caller = Context.ROOT.attach();
        try {
            return stage(call.get());
        } finally {
            Context.ROOT.detach(caller);
        }
    }

    private static Status.Code codeOf(Throwable failure) {
        return Status.fromThrowable(failure instanceof CompletionException ? failure.getCause() : failure)
                .getCode();
    }

    /** Brokers can move to other addresses, and the vote of one must not count twice. */
    private static long termOf(Peer asked, String answering, long term) {
        if (!asked.id().value().equals(answering)) {
            throw new IllegalStateException(
                    "expected broker " + asked.id() + " at " + asked.peerAddress() + ", found " + answering);
        }
        return term;
    }

    private static CompletionStage<Long> index(ReadIndexResponse response) {
        return response.hasIndex()
                ? CompletableFuture.completedFuture(response.getIndex())
                : CompletableFuture.failedFuture(
                        new ReplicationException(Meaning.NO_PRIMARY, "the broker that was asked is not the primary"));
    }

    static <T> CompletionStage<T> stage(ListenableFuture<T> future) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        Futures.addCallback(
                future,
                new FutureCallback<T>() {
                    @Override
                    public void onSuccess(@Nullable T result) {
                        stage.complete(result);
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        stage.completeExceptionally(failure);
                    }
                },
                MoreExecutors.directExecutor());
        return stage;
    }
}
