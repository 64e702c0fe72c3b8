package io.usher.node.api.authority;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.SkipRenewals;
import io.usher.core.command.StartRotation;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.VerifiedCertificate;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Freshness;
import io.usher.node.rotation.BrokerProgress;
import io.usher.node.rotation.RotatingBrokers;
import io.usher.node.rotation.ShownHolder;
import io.usher.node.rotation.TrustedAuthorities;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.FollowRotationRequest;
import io.usher.proto.v1.FollowRotationResponse;
import io.usher.proto.v1.GetAuthorityStatusRequest;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.SkipRenewalsRequest;
import io.usher.proto.v1.SkipRenewalsResponse;
import io.usher.proto.v1.StartRotationRequest;
import io.usher.proto.v1.StartRotationResponse;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for the status and the rotation of the site's own CAs. */
public final class CertificateAuthorityGrpc
        extends CertificateAuthorityServiceGrpc.CertificateAuthorityServiceImplBase {

    /** An error names this many of those who would be locked out. */
    private static final int MOST_NAMED = 10;

    private final Calls calls;
    private final Optional<TlsDirectory> directory;
    private final RotatingBrokers brokers;
    private final Optional<Followers> followers;

    /**
     * Serves the CAs of one directory.
     *
     * @param directory empty for a broker whose certificates come from elsewhere
     */
    public CertificateAuthorityGrpc(Calls calls, Optional<TlsDirectory> directory, RotatingBrokers brokers) {
        this.calls = calls;
        this.directory = directory;
        this.brokers = brokers;
        this.followers = directory.map(own -> new Followers(own, calls.clocks()));
    }

    private TlsDirectory ownDirectory() {
        return directory.orElseThrow(() -> ApiException.of(
                ErrorReason.ERROR_REASON_AUTHORITY_EXTERNAL,
                new Detail("broker", calls.headers().brokerId().value())));
    }

    @Override
    public void getAuthorityStatus(
            GetAuthorityStatusRequest request, StreamObserver<GetAuthorityStatusResponse> observer) {
        calls.answer(observer, call -> {
            TrustedAuthorities trusted = TrustedAuthorities.in(ownDirectory());
            return call.read(Freshness.LINEARIZABLE, view -> AuthorityStatus.of(view, calls.logTime()))
                    .thenCompose(found -> progress(found.value())
                            .thenApply(progress -> found.value()
                                    .toProto(trusted, progress)
                                    .setHeader(call.header(found))
                                    .build()));
        });
    }

    private CompletionStage<SortedMap<BrokerId, BrokerProgress>> progress(AuthorityStatus status) {
        return status.inProgress().isPresent()
                ? brokers.completeAll()
                : CompletableFuture.completedFuture(new TreeMap<>());
    }

    @Override
    public void startRotation(StartRotationRequest request, StreamObserver<StartRotationResponse> observer) {
        calls.answer(request, observer, call -> {
            TrustedAuthorities trusted = TrustedAuthorities.in(ownDirectory());
            Optional<X509Certificate> caller = VerifiedCertificate.current()
                    .filter(trusted::haveIssued)
                    .filter(shown -> ProgramCertificate.of(shown).isEmpty());
            return call.read(Freshness.LINEARIZABLE, view -> lockedOut(view, caller))
                    .thenCompose(found -> {
                        if (!request.getForce()) {
                            requireNobody(found.value());
                        }
                        return call.submit(new StartRotation(), request.getRequestId());
                    })
                    .thenApply(committed -> StartRotationResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    /** The site has no list of its gateways and people, so it can miss only hosts and the caller. */
    private static List<String> lockedOut(BrokerView view, Optional<X509Certificate> caller) {
        List<String> unknown = new ArrayList<>();
        if (view.security().rotations().inProgress().isPresent()) {
            // The core has the better answer.
            return unknown;
        }
        Holders holders = new Holders(view, view.now());
        if (caller.isPresent()
                && caller.flatMap(ShownHolder::of)
                        .filter(shown -> shown.isOneOf(holders))
                        .isEmpty()) {
            unknown.add("the caller");
        }
        view.hosts().stream()
                .filter(host -> host.settings().agentlessAddress().isEmpty())
                .map(host -> host.id().value())
                .filter(host -> view.security().enrollments().of(JoinPurpose.HOST, host).stream()
                        .allMatch(known -> known.keySha256().isEmpty()))
                .forEach(host -> unknown.add("host " + host));
        return unknown;
    }

    private static void requireNobody(List<String> lockedOut) {
        if (!lockedOut.isEmpty()) {
            int named = Math.min(lockedOut.size(), MOST_NAMED);
            String more = named < lockedOut.size() ? " and " + (lockedOut.size() - named) + " more" : "";
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_ROTATION_LOCKS_OUT,
                    new Detail("holders", String.join(", ", lockedOut.subList(0, named)) + more));
        }
    }

    @Override
    public void skipRenewals(SkipRenewalsRequest request, StreamObserver<SkipRenewalsResponse> observer) {
        calls.answer(request, observer, call -> {
            ownDirectory();
            return call.submit(new SkipRenewals(), request.getRequestId())
                    .thenApply(committed -> SkipRenewalsResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    @Override
    public void followRotation(FollowRotationRequest request, StreamObserver<FollowRotationResponse> observer) {
        calls.answer(
                observer,
                call -> followers.isPresent()
                        ? followers.get().follow(call, request)
                        : call.read(Freshness.STALE, BrokerView::applied)
                                .thenApply(found -> FollowRotationResponse.newBuilder()
                                        .setHeader(call.header(found))
                                        .build()));
    }
}
