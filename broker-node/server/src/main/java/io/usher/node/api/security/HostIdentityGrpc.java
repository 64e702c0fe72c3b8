package io.usher.node.api.security;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.RecordHostIdentity;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostTrust;
import io.usher.core.model.host.IdentityProof;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.HostMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.node.siteconfig.section.AgentlessSection;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostTrust.Proof;
import io.usher.proto.v1.ReportHostIdentityRequest;
import io.usher.proto.v1.ReportHostIdentityResponse;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.usher.proto.v1.TrustHostRequest;
import io.usher.proto.v1.TrustHostResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Records the identities of agentless hosts, and tells gateways which are trusted. */
public final class HostIdentityGrpc extends HostIdentityServiceGrpc.HostIdentityServiceImplBase {

    private final Calls calls;

    public HostIdentityGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void trustHost(TrustHostRequest request, StreamObserver<TrustHostResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            if (!request.hasIdentity()) {
                checks.violate("identity", "must be set");
            }
            RecordHostIdentity command =
                    command(checks, request.getName(), request.getIdentity(), IdentityProof.ADMINISTRATOR);
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> TrustHostResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setHost(HostMapping.toProto(((HostAnswer) committed.reply()).host()))
                            .build());
        });
    }

    @Override
    public void reportHostIdentity(
            ReportHostIdentityRequest request, StreamObserver<ReportHostIdentityResponse> observer) {
        IdentityProof proof = credible(request.getProof(), Caller.current());
        calls.answer(observer, call -> {
            RecordHostIdentity claimed = command(new FieldChecks(), request.getName(), request.getIdentity(), proof);
            return call.read(
                            Freshness.LINEARIZABLE,
                            view -> new Sighting(weighed(view, claimed), view.host(claimed.id())))
                    .thenCompose(found ->
                            record(call, found.value().command(), found.value().host()))
                    .thenApply(trust -> ReportHostIdentityResponse.newBuilder()
                            .setVerdict(verdict(trust))
                            .build());
        });
    }

    /** A portal has the passwords anyway. Any other gateway could get them by vouching for its own certificate. */
    private static IdentityProof credible(Proof claimed, Caller caller) {
        if (!caller.hasAny(AccessTable.PORTALS)) {
            return IdentityProof.NONE;
        }
        return switch (claimed) {
            case PROOF_CA -> IdentityProof.CA;
            case PROOF_KERBEROS -> IdentityProof.KERBEROS;
            default -> IdentityProof.NONE;
        };
    }

    private record Sighting(RecordHostIdentity command, Optional<Host> host) {}

    /**
     * Trust at first use is for hosts that nothing else can prove. It does not do where the site has named their CA,
     * nor without a certificate, which any machine could imitate for good.
     */
    private static RecordHostIdentity weighed(BrokerView view, RecordHostIdentity claimed) {
        boolean isFirst = view.host(claimed.id())
                .flatMap(Host::trust)
                .filter(HostTrust::isEstablished)
                .isEmpty();
        boolean hasCa = view.config().find(AgentlessSection.CA.name()).isPresent();
        boolean lacksProof =
                claimed.identity().certificate().isEmpty() || (hasCa && claimed.proof() == IdentityProof.NONE);
        return isFirst && lacksProof && view.featureLevel().covers(FeatureLevel.PROVEN_FIRST_IDENTITY)
                ? new RecordHostIdentity(claimed.id(), claimed.identity(), IdentityProof.MISSING)
                : claimed;
    }

    private static CompletionStage<HostTrust> record(Call call, RecordHostIdentity command, Optional<Host> found) {
        Optional<HostTrust> unchanged = found.flatMap(host -> host.trust().filter(command.appliedTo(host)::equals));
        return unchanged.isPresent()
                ? CompletableFuture.completedFuture(unchanged.get())
                : call.submit(command, "")
                        .thenApply(committed ->
                                ((HostAnswer) committed.reply()).host().trust().orElseThrow());
    }

    private static Verdict verdict(HostTrust trust) {
        if (trust.presented().isEmpty()) {
            return Verdict.VERDICT_TRUSTED;
        }
        return trust.awaitsKerberos() ? Verdict.VERDICT_KERBEROS_ONLY : Verdict.VERDICT_UNTRUSTED;
    }

    private static RecordHostIdentity command(
            FieldChecks checks, String name, io.usher.proto.v1.HostIdentity given, IdentityProof proof) {
        Supplier<HostId> id = checks.check("name", () -> Names.host(name));
        Supplier<HostIdentity> identity = checks.check(
                "identity.certificate_sha256", () -> new HostIdentity(given.getCertificateSha256(), given.getNla()));
        return checks.result(() -> new RecordHostIdentity(id.get(), identity.get(), proof));
    }
}
