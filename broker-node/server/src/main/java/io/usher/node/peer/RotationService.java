package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.core.model.authority.RotationPhase;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.rotation.BrokerProgress;
import io.usher.node.rotation.LocalRotation;
import io.usher.proto.internal.v1.CompletePhaseRequest;
import io.usher.proto.internal.v1.CompletePhaseResponse;
import io.usher.proto.internal.v1.RotationPhaseCode;
import io.usher.proto.internal.v1.RotationServiceGrpc;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Completes the phases of a CA rotation when another broker asks for it. */
public final class RotationService extends RotationServiceGrpc.RotationServiceImplBase {

    static final EnumMapping<RotationPhase, RotationPhaseCode> PHASES =
            EnumMapping.of(RotationPhase.class, RotationPhaseCode.class, "ROTATION_PHASE_CODE_");

    private final Optional<LocalRotation> local;

    /**
     * Serves one broker.
     *
     * @param local empty for a broker whose certificates come from elsewhere
     */
    public RotationService(Optional<LocalRotation> local) {
        this.local = local;
    }

    CompletionStage<BrokerProgress> complete(Optional<AuthorityCopy> keys) {
        return local.map(own -> own.complete(keys))
                .orElseGet(() -> CompletableFuture.completedFuture(BrokerProgress.failed("it has no tls.directory")));
    }

    @Override
    public void completePhase(CompletePhaseRequest request, StreamObserver<CompletePhaseResponse> observer) {
        Optional<AuthorityCopy> keys = Optional.of(request)
                .filter(sent -> !sent.getKey().isEmpty())
                .map(sent -> new AuthorityCopy(
                        sent.getCertificate(), sent.getKey(), sent.getBrokersCertificate(), sent.getBrokersKey()));
        complete(keys)
                .thenApply(RotationService::response)
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    private static CompletePhaseResponse response(BrokerProgress progress) {
        CompletePhaseResponse.Builder response =
                CompletePhaseResponse.newBuilder().setProblem(progress.problem());
        progress.completed()
                .ifPresent(done -> response.setCompleted(PHASES.toProto(done.completed()))
                        .getAuthoritiesBuilder()
                        .setForClients(done.authorities().forClients())
                        .setForBrokers(done.authorities().forBrokers()));
        return response.build();
    }
}
