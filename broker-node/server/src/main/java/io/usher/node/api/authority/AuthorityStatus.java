package io.usher.node.api.authority;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.LogTime;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.pki.Succession;
import io.usher.node.rotation.BrokerProgress;
import io.usher.node.rotation.LocalRotation;
import io.usher.node.rotation.TrustedAuthorities;
import io.usher.proto.v1.AwaitedHolder;
import io.usher.proto.v1.CertificateAuthority;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.Rotation.Phase;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the replicated state says about the site's CAs.
 *
 * @param waiting who has not renewed, while the rotation waits for that
 * @param credentials that still have a key from the old CA, in the same phase
 * @param renewed how many holders have renewed
 */
record AuthorityStatus(
        Optional<Rotation> latest,
        List<Enrollment> waiting,
        List<ProgramCredential> credentials,
        int renewed,
        List<String> warnings) {

    private static final int MOST_LISTED = 1_000;
    private static final EnumMapping<RotationPhase, Phase> PHASES =
            EnumMapping.of(RotationPhase.class, Phase.class, "PHASE_");
    private static final EnumMapping<JoinPurpose, Purpose> PURPOSES =
            EnumMapping.of(JoinPurpose.class, Purpose.class, "PURPOSE_");

    static AuthorityStatus of(BrokerView view, LogTime logTime) {
        Optional<Rotation> latest = view.security().rotations().latest();
        Holders holders = new Holders(view, view.now());
        List<Enrollment> expected = holders.expected();
        List<String> warnings = gatewaysOfRemovedBrokers(view, expected);
        if (latest.filter(now -> now.phase() == RotationPhase.CLIENTS).isEmpty()) {
            return new AuthorityStatus(latest, List.of(), List.of(), 0, warnings);
        }
        List<Enrollment> waiting = holders.waiting();
        List<ProgramCredential> credentials = new Holders(view, logTime).waitingCredentials();
        return new AuthorityStatus(latest, waiting, credentials, expected.size() - waiting.size(), warnings);
    }

    /** Such a gateway has a recorded key, so a rotation takes it along, whoever has its machine. */
    private static List<String> gatewaysOfRemovedBrokers(BrokerView view, List<Enrollment> holders) {
        return view.brokers().stream()
                .filter(broker -> !broker.isMember())
                .map(broker -> "gateway-" + broker.id().value())
                .filter(name -> holders.stream()
                        .anyMatch(holder -> holder.purpose() == JoinPurpose.GATEWAY
                                && holder.name().equals(name)))
                .map(name -> name + " is on the machine of a removed broker, and may renew its certificate; unless you"
                        + " still use and trust it, run 'usher certificate revoke gateway " + name + "'")
                .toList();
    }

    Optional<Rotation> inProgress() {
        return latest.filter(Rotation::isInProgress);
    }

    GetAuthorityStatusResponse.Builder toProto(TrustedAuthorities trusted, Map<BrokerId, BrokerProgress> brokers) {
        GetAuthorityStatusResponse.Builder response =
                GetAuthorityStatusResponse.newBuilder().addAllWarnings(warnings);
        trusted.forClients().forEach(authority -> response.addAuthorities(toProto(authority)));
        trusted.forBrokers()
                .forEach(authority -> response.addAuthorities(toProto(authority).setForBrokers(true)));
        latest.ifPresent(rotation -> {
            List<AwaitedHolder> awaited = awaited(rotation, brokers);
            response.getRotationBuilder()
                    .setPhase(PHASES.toProto(rotation.phase()))
                    .setStartTime(Times.of(rotation.started()))
                    .setPhaseTime(Times.of(rotation.since()))
                    .addAllWaiting(awaited.subList(0, Math.min(awaited.size(), MOST_LISTED)))
                    .setWaitingTotal(awaited.size())
                    .setRenewedCount(renewed);
        });
        return response;
    }

    private CertificateAuthority.Builder toProto(X509Certificate authority) {
        return CertificateAuthority.newBuilder()
                .setSha256(Succession.sha256(authority))
                .setExpireTime(
                        Times.of(new LogTime(authority.getNotAfter().toInstant().toEpochMilli())))
                .setOutgoing(LocalRotation.isOutgoing(inProgress(), authority));
    }

    private List<AwaitedHolder> awaited(Rotation rotation, Map<BrokerId, BrokerProgress> brokers) {
        List<AwaitedHolder> awaited = new ArrayList<>();
        brokers.forEach((broker, progress) -> {
            // It was asked after the state was read, and may be further.
            if (progress.completed()
                    .map(AdvanceRotation::completed)
                    .filter(phase -> phase.hasReached(rotation.phase()))
                    .isEmpty()) {
                awaited.add(AwaitedHolder.newBuilder()
                        .setPurpose(Purpose.PURPOSE_BROKER)
                        .setId(broker.value())
                        .setProblem(progress.problem())
                        .build());
            }
        });
        waiting.forEach(holder -> awaited.add(AwaitedHolder.newBuilder()
                .setPurpose(PURPOSES.toProto(holder.purpose()))
                .setId(holder.name())
                .setIssueTime(Times.of(holder.issued()))
                .build()));
        credentials.forEach(credential -> awaited.add(AwaitedHolder.newBuilder()
                .setId(credential.id().value())
                .setCredential(Names.ofCredential(credential.id()))
                .build()));
        return awaited;
    }
}
