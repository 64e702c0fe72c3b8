package io.usher.node.api.access;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import io.usher.node.pki.ProgramCertificate;
import io.usher.proto.v1.ErrorReason;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Checks the certificate of a program against the site's credentials. TLS checks only at the start of a connection, and
 * knows nothing of rotations and revocations. Thread-safe.
 */
record CredentialCheck(Supplier<RoleTable> table, Supplier<LogTime> logTime) {

    /** Whether a connection has the certificate of a program, and that is not valid. */
    boolean refuses(@Nullable SSLSession session) {
        return problem(session).isPresent();
    }

    /** @param hasCaughtUp false while the table may lack the latest credentials */
    void require(@Nullable SSLSession session, String method, boolean hasCaughtUp) {
        Optional<String> problem = problem(session);
        if (problem.isPresent()) {
            throw hasCaughtUp
                    ? Denial.unknown(method, problem.get())
                    : ApiException.of(ErrorReason.ERROR_REASON_NOT_READY);
        }
    }

    private Optional<String> problem(@Nullable SSLSession session) {
        return Optional.ofNullable(session)
                .flatMap(Authorization::certificate)
                .flatMap(ProgramCertificate::of)
                .flatMap(this::problemOf);
    }

    private Optional<String> problemOf(ProgramCertificate shown) {
        Optional<ProgramCredential> known = table.get().credential(shown.credential());
        if (known.isEmpty()) {
            return Optional.of("credential " + shown.credential() + " has been revoked");
        }
        if (known.get().validKeys(logTime.get()).map(CredentialKey::keySha256).anyMatch(shown.keySha256()::equals)) {
            return Optional.empty();
        }
        return Optional.of(
                known.get().current().keySha256().equals(shown.keySha256())
                        ? "credential " + shown.credential() + " has expired ('usher credential rotate' renews it)"
                        : "this key of credential " + shown.credential() + " has been replaced by a new one");
    }
}
