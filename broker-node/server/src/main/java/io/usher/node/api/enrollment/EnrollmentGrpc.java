package io.usher.node.api.enrollment;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.JoinTokenAnswer;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Role;
import io.usher.node.api.access.VerifiedCertificate;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.security.Lockouts;
import io.usher.node.pki.Authority;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.CreateCredentialRequest;
import io.usher.proto.v1.CreateCredentialResponse;
import io.usher.proto.v1.CreateJoinTokenRequest;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ListCredentialsRequest;
import io.usher.proto.v1.ListCredentialsResponse;
import io.usher.proto.v1.ListJoinTokensRequest;
import io.usher.proto.v1.ListJoinTokensResponse;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RenewCertificateResponse;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.RevokeCertificatesResponse;
import io.usher.proto.v1.RevokeCredentialRequest;
import io.usher.proto.v1.RevokeCredentialResponse;
import io.usher.proto.v1.RevokeJoinTokenRequest;
import io.usher.proto.v1.RevokeJoinTokenResponse;
import io.usher.proto.v1.RevokeLoginRequest;
import io.usher.proto.v1.RevokeLoginResponse;
import io.usher.proto.v1.RotateCredentialRequest;
import io.usher.proto.v1.RotateCredentialResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for join tokens and for certificates of the site's own CA. */
public final class EnrollmentGrpc extends EnrollmentServiceGrpc.EnrollmentServiceImplBase {

    private final Calls calls;
    private final Optional<TlsDirectory> directory;
    private final OwnSite site;
    private final Enrollments enrollments;
    private final Renewals renewals;
    private final CredentialCalls credentials;

    /** @param directory empty for a broker whose certificates come from elsewhere: it refuses these calls */
    public EnrollmentGrpc(Calls calls, Optional<TlsDirectory> directory, OwnSite site, Clock clock) {
        this.calls = calls;
        this.directory = directory;
        this.site = site;
        this.enrollments = new Enrollments(site, clock, calls.quotas());
        this.renewals = new Renewals(clock, calls.quotas());
        this.credentials = new CredentialCalls(site.id(), calls::logTime, clock);
    }

    private SiteAuthority authority() {
        Detail broker = new Detail("broker", site.broker().value());
        TlsDirectory known =
                directory.orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_ENROLLMENT_NOT_SERVED, broker));
        try {
            // Read for each call: the keys may arrive while the broker runs, and enrollments are rare.
            return SiteAuthority.in(known)
                    .orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_AUTHORITY_MISSING, broker));
        } catch (IOException e) {
            throw new UncheckedIOException("the site's CA cannot be read", e);
        }
    }

    @Override
    public void createJoinToken(CreateJoinTokenRequest request, StreamObserver<CreateJoinTokenResponse> observer) {
        calls.answer(request, observer, call -> {
            SiteAuthority authority = authority();
            CreateJoinToken command = JoinTokenMapping.toCommand(request);
            if (command.settings().purpose() != JoinPurpose.HOST) {
                // Each of the others leads to a person's roles.
                Caller.current().requireNoCredential("creating a token for a user, gateway or broker");
            }
            return call.submit(command, request.getRequestId())
                    .thenCompose(committed -> call.read(Freshness.STALE, enrollments::apiAddresses)
                            .thenApply(addresses -> CreateJoinTokenResponse.newBuilder()
                                    .setHeader(call.header(committed))
                                    .setJoinToken(
                                            JoinTokenMapping.toProto(((JoinTokenAnswer) committed.reply()).token()))
                                    .addAllApiAddresses(addresses.value())
                                    .setAuthoritySha256(ByteString.copyFrom(authority.fingerprint()))
                                    .setSite(site.id().value())
                                    .build()));
        });
    }

    @Override
    public void listJoinTokens(ListJoinTokensRequest request, StreamObserver<ListJoinTokensResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListJoinTokens");
            CompletionStage<ReadResult<Listing<JoinToken>>> listed = call.read(
                    request.getConsistency(),
                    view -> Listing.of(page, view.security().joinTokens(), EnrollmentGrpc::key, token -> true));
            return listed.thenApply(found -> ListJoinTokensResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllJoinTokens(
                            found.value().map(JoinTokenMapping::toProto).objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    /** Sorts as the table does. */
    private static String key(JoinToken token) {
        return String.format("%019d-%010d", token.id().index(), token.id().ordinal());
    }

    @Override
    public void revokeJoinToken(RevokeJoinTokenRequest request, StreamObserver<RevokeJoinTokenResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> call.submit(JoinTokenMapping.toCommand(request), request.getRequestId())
                        .thenApply(committed -> RevokeJoinTokenResponse.newBuilder()
                                .setHeader(call.header(committed))
                                .build()));
    }

    @Override
    public void revokeCertificates(
            RevokeCertificatesRequest request, StreamObserver<RevokeCertificatesResponse> observer) {
        calls.answer(request, observer, call -> {
            authority();
            RevokeCertificates command =
                    JoinTokenMapping.toCommand(request, calls.clocks().now());
            return Lockouts.check(call, command, request)
                    .thenCompose(warnings -> call.submit(command, request.getRequestId())
                            .thenApply(committed -> RevokeCertificatesResponse.newBuilder()
                                    .setHeader(call.header(committed))
                                    .addAllWarnings(warnings)
                                    .build()));
        });
    }

    @Override
    public void revokeLogin(RevokeLoginRequest request, StreamObserver<RevokeLoginResponse> observer) {
        calls.answer(observer, call -> {
            authority();
            return call.submit(revocationOfOwnLogin(), request.getRequestId())
                    .thenApply(committed -> RevokeLoginResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static RevokeCertificates revocationOfOwnLogin() {
        Caller caller = Caller.current();
        X509Certificate shown = VerifiedCertificate.current()
                .filter(any -> caller.identity().names().contains(JoinPurpose.USER.unit()))
                .orElseThrow(() -> Denial.of("revoking anything but one's own login", Set.of(Role.ADMIN), caller)
                        .because("this call needs a person's certificate; use 'usher certificate revoke' or 'usher"
                                + " credential revoke'"));
        return new RevokeCertificates(
                "cn:" + caller.identity().user(),
                VerifiedCertificate.unitOfLogin(shown),
                Optional.of(new LogTime(Authority.issuedAt(shown).toEpochMilli())));
    }

    @Override
    public void enroll(EnrollRequest request, StreamObserver<EnrollResponse> observer) {
        calls.answer(observer, call -> enrollments.enroll(call, request, authority()));
    }

    @Override
    public void renewCertificate(RenewCertificateRequest request, StreamObserver<RenewCertificateResponse> observer) {
        calls.answer(observer, call -> renewals.renew(call, request, authority(), directory.orElseThrow()));
    }

    @Override
    public void createCredential(CreateCredentialRequest request, StreamObserver<CreateCredentialResponse> observer) {
        calls.answer(request, observer, call -> credentials.create(call, request, authority()));
    }

    @Override
    public void listCredentials(ListCredentialsRequest request, StreamObserver<ListCredentialsResponse> observer) {
        calls.answer(observer, call -> credentials.list(call, request));
    }

    @Override
    public void rotateCredential(RotateCredentialRequest request, StreamObserver<RotateCredentialResponse> observer) {
        calls.answer(request, observer, call -> credentials.rotate(call, request, authority()));
    }

    @Override
    public void revokeCredential(RevokeCredentialRequest request, StreamObserver<RevokeCredentialResponse> observer) {
        calls.answer(request, observer, call -> credentials.revoke(call, request));
    }
}
