package io.usher.node.peer;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.rotation.BrokerProgress;
import io.usher.node.rotation.RotatingBrokers;
import io.usher.proto.internal.v1.CompletePhaseRequest;
import io.usher.proto.internal.v1.CompletePhaseResponse;
import io.usher.proto.internal.v1.RotationServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Has the members of the group complete the phases of a CA rotation. Thread-safe. */
public final class RotationLink implements RotatingBrokers {

    private static final Duration TIME = Duration.ofSeconds(3);

    private final BrokerId self;
    private final RotationService own;
    private final Supplier<GroupMembers> group;
    private final PeerChannels channels;

    public RotationLink(BrokerId self, RotationService own, Supplier<GroupMembers> group, PeerChannels channels) {
        this.self = self;
        this.own = own;
        this.group = group;
        this.channels = channels;
    }

    @Override
    public List<BrokerId> members() {
        return group.get().all().stream().map(Peer::id).toList();
    }

    @Override
    public CompletionStage<BrokerProgress> complete(BrokerId broker, Optional<AuthorityCopy> keys) {
        if (broker.equals(self)) {
            return own.complete(keys);
        }
        Optional<Peer> member = group.get().find(broker);
        if (member.isEmpty()) {
            return CompletableFuture.completedFuture(BrokerProgress.failed("it has left the group"));
        }
        CompletePhaseRequest request = keys.map(copy -> CompletePhaseRequest.newBuilder()
                        .setCertificate(copy.certificate())
                        .setKey(copy.key())
                        .setBrokersCertificate(copy.brokersCertificate())
                        .setBrokersKey(copy.brokersKey())
                        .build())
                .orElse(CompletePhaseRequest.getDefaultInstance());
        return GrpcPeerLink.stage(RotationServiceGrpc.newFutureStub(channels.channel(member.get()))
                        .withDeadlineAfter(TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .completePhase(request))
                .thenApply(RotationLink::progress);
    }

    private static BrokerProgress progress(CompletePhaseResponse response) {
        Optional<AdvanceRotation> completed = Optional.of(response)
                .filter(CompletePhaseResponse::hasAuthorities)
                .map(found -> new AdvanceRotation(
                        new NewAuthorities(
                                found.getAuthorities().getForClients(),
                                found.getAuthorities().getForBrokers()),
                        RotationService.PHASES.toCore(found.getCompleted())));
        return new BrokerProgress(completed, response.getProblem());
    }
}
