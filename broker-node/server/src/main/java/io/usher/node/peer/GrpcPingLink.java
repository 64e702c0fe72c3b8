package io.usher.node.peer;

import io.usher.node.primary.HostPing;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingLink;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.proto.internal.v1.PingHostsResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends pings to the primary over gRPC. Thread-safe. */
public final class GrpcPingLink implements PingLink {
    private static final Executor LATER = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final Supplier<Optional<Peer>> primary;
    private final PeerChannels channels;

    /** @param primary the other broker that leads at present, as far as this one knows */
    public GrpcPingLink(Supplier<Optional<Peer>> primary, PeerChannels channels) {
        this.primary = primary;
        this.channels = channels;
    }

    @Override
    public CompletionStage<List<PingAnswer>> pass(List<HostPing> pings, Deadline deadline) {
        Optional<Peer> target = primary.get();
        if (target.isEmpty()) {
            return noPrimary("this broker knows of no other broker that is the primary");
        }
        CompletableFuture<PingHostsResponse> call = GrpcPeerLink.shared(
                        () -> channels.stub(target.get(), deadline.remaining().toMillis())
                                .pingHosts(PingMessages.request(pings)))
                .toCompletableFuture();
        abandonWhenReplaced(target.get(), call);
        return call.handle((response, broken) -> broken == null
                        ? answers(response, pings.size())
                        : noPrimary("the last known primary cannot be reached"))
                .thenCompose(answers -> answers);
    }

    /** An agent's next messages, such as a user's ticket, wait behind its ping. */
    private void abandonWhenReplaced(Peer asked, CompletableFuture<?> call) {
        if (!primary.get().equals(Optional.of(asked))) {
            call.cancel(false);
        } else if (!call.isDone()) {
            LATER.execute(() -> abandonWhenReplaced(asked, call));
        }
    }

    private static CompletionStage<List<PingAnswer>> answers(PingHostsResponse response, int expected) {
        return response.getResultsCount() == expected
                ? CompletableFuture.completedFuture(PingMessages.answers(response))
                : noPrimary("the broker that was asked is not the primary");
    }

    private static CompletionStage<List<PingAnswer>> noPrimary(String message) {
        return CompletableFuture.failedFuture(new ReplicationException(Meaning.NO_PRIMARY, message));
    }
}
