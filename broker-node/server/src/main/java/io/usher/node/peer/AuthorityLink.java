package io.usher.node.peer;

import io.usher.node.pki.AuthorityCopy;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.AuthorityServiceGrpc;
import io.usher.proto.internal.v1.GetAuthorityRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks other brokers for the keys of the site's CA. Thread-safe. */
public final class AuthorityLink {

    private static final Duration TIME = Duration.ofSeconds(5);

    private final PeerChannels channels;

    public AuthorityLink(PeerChannels channels) {
        this.channels = channels;
    }

    /** Asks one broker; empty when it does not have the keys either. */
    public CompletionStage<Optional<AuthorityCopy>> ask(Peer broker) {
        return GrpcPeerLink.stage(AuthorityServiceGrpc.newFutureStub(channels.channel(broker))
                        .withDeadlineAfter(TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .getAuthority(GetAuthorityRequest.getDefaultInstance()))
                .thenApply(found -> found.getKey().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new AuthorityCopy(
                                found.getCertificate(),
                                found.getKey(),
                                found.getBrokersCertificate(),
                                found.getBrokersKey())));
    }
}
