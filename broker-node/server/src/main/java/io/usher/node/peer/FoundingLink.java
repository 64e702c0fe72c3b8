package io.usher.node.peer;

import io.usher.node.founding.Founder;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.CompareFoundersRequest;
import io.usher.proto.internal.v1.MembershipServiceGrpc;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Exchanges founder data with the other brokers of a new site. Thread-safe. */
public final class FoundingLink {

    private final PeerChannels channels;

    /** Uses connections that stay in use when the site runs. */
    public FoundingLink(PeerChannels channels) {
        this.channels = channels;
    }

    /**
     * Sends this broker's founder data to another founder.
     *
     * @return completes with that founder's data, or exceptionally when it does not answer
     */
    public CompletionStage<Founder> compare(Peer other, Founder self, Duration limit) {
        CompareFoundersRequest request = CompareFoundersRequest.newBuilder()
                .setFounder(FounderMessages.toProto(self))
                .build();
        return GrpcPeerLink.stage(MembershipServiceGrpc.newFutureStub(channels.channel(other))
                        .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                        .compareFounders(request))
                .thenApply(answer -> FounderMessages.founder(answer.getFounder()));
    }
}
