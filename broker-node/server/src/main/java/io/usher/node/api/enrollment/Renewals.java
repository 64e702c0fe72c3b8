package io.usher.node.api.enrollment;

import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RenewCertificate;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.access.VerifiedCertificate;
import io.usher.node.api.call.AccountQuotas;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.Call;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Times;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.SiteAuthority.Issued;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RenewCertificateResponse;
import io.usher.proto.v1.ResponseHeader;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Issues the next certificate of a caller once the site has agreed: this broker may have missed a revocation. */
final class Renewals {

    private final Clock clock;
    private final AccountQuotas quotas;

    Renewals(Clock clock, AccountQuotas quotas) {
        this.quotas = quotas;
        this.clock = clock;
    }

    private record Known(RoleTable roles, boolean isRenewable) {}

    private record Agreed(ResponseHeader header, Permit permit) {}

    CompletionStage<RenewCertificateResponse> renew(
            Call call, RenewCertificateRequest request, SiteAuthority authority, TlsDirectory directory) {
        boolean isExpired = !request.getExpiredCertificate().isEmpty();
        X509Certificate shown = (isExpired ? inRequest(request, directory) : VerifiedCertificate.current())
                .filter(authority::hasIssued)
                .orElseThrow(() -> ApiException.of(
                        ErrorReason.ERROR_REASON_UNAUTHENTICATED,
                        new Detail("call", "EnrollmentService/RenewCertificate"),
                        new Detail("found", "no client certificate issued by the site's CA was presented")));
        PublicKey key = new FieldChecks()
                .required("certificate_request", () -> JoinRequest.key(request.getCertificateRequest()));
        Holder holder = renewableHolder(shown);
        RenewCertificate command = new RenewCertificate(
                purpose(holder),
                holder.commonName(),
                JoinRequest.sha256(shown.getPublicKey()),
                new LogTime(Authority.issuedAt(shown).toEpochMilli()),
                JoinRequest.sha256(key),
                ClientAddress.current());
        if (command.purpose() == JoinPurpose.USER && !isExpired) {
            call.refundIfUnavailable(quotas.charge(Quota.CERTIFICATES, "cn:" + command.name()));
        }
        return agree(call, command, isExpired).thenApply(agreed -> {
            Issued issued = agreed.permit().issue(authority, key, holder, Purpose.CLIENT);
            return RenewCertificateResponse.newBuilder()
                    .setHeader(agreed.header())
                    .setCertificate(issued.certificate())
                    .setAuthority(issued.authority())
                    .setExpireTime(Times.of(new LogTime(issued.end().toEpochMilli())))
                    .build();
        });
    }

    private static Optional<X509Certificate> inRequest(RenewCertificateRequest request, TlsDirectory directory) {
        return Optional.of(new FieldChecks()
                        .required(
                                "expired_certificate", () -> ExpiredCertificate.parse(request.getExpiredCertificate())))
                .filter(certificate -> !ExpiredCertificate.isOnRevocationList(certificate, directory));
    }

    private CompletionStage<Agreed> agree(Call call, RenewCertificate command, boolean isExpired) {
        CompletionStage<Void> checked =
                isExpired ? requireRenewable(call, command) : CompletableFuture.completedFuture(null);
        return checked.thenCompose(renewable -> call.submit(command, ""))
                .thenApply(done -> new Agreed(call.header(done), Permit.of(done.reply(), clock)));
    }

    /** Checks before the log, to which a caller without a valid certificate must not add refusals. */
    private static CompletionStage<Void> requireRenewable(Call call, RenewCertificate command) {
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> new Known(view.roles(), ExpiredCertificate.isRenewable(view, command)))
                .thenAccept(found -> {
                    requireUnrevoked(found.value().roles(), command);
                    if (!found.value().isRenewable()) {
                        throw refusal(RefusalReason.KEY_NOT_ENROLLED, command);
                    }
                });
    }

    private static void requireUnrevoked(RoleTable roles, RenewCertificate command) {
        RevokedHolder holder = RevokedHolder.of(command.purpose(), command.name(), command.presentedIssued());
        if (roles.isRevoked(List.of(holder.name(), holder.unit()), command.presentedIssued())) {
            throw refusal(RefusalReason.CERTIFICATE_REVOKED, command);
        }
    }

    private static ApiException refusal(RefusalReason reason, RenewCertificate command) {
        String kind = command.purpose().name().toLowerCase(Locale.ROOT);
        return ApiException.of(Refusal.of(reason, "kind", kind, "name", command.name()));
    }

    private static Holder renewableHolder(X509Certificate shown) {
        if (ProgramCertificate.of(shown).isPresent()) {
            throw Denial.of("renewing a credential", Set.of(Role.ADMIN), Caller.current())
                    .because("a credential cannot extend its own access; use 'usher credential rotate'");
        }
        try {
            return Holder.of(shown);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate of this CA has its names", e);
        }
    }

    /** Brokers renew their own certificates. */
    private static JoinPurpose purpose(Holder holder) {
        if (holder.units().contains(SiteAuthority.AGENTS)) {
            return JoinPurpose.HOST;
        }
        return holder.units().contains(SiteAuthority.GATEWAYS) ? JoinPurpose.GATEWAY : JoinPurpose.USER;
    }
}
