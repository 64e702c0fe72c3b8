package io.usher.node.api.enrollment;

import io.usher.core.command.CreateCredential;
import io.usher.core.command.RevokeCredential;
import io.usher.core.command.RotateCredential;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.Role;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.security.CredentialWarnings;
import io.usher.proto.v1.CreateCredentialRequest;
import io.usher.proto.v1.Credential;
import io.usher.proto.v1.RevokeCredentialRequest;
import io.usher.proto.v1.RotateCredentialRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps the credentials of programs. */
final class CredentialMapping {

    private static final Duration DEFAULT_LIFETIME = Duration.ofDays(365);
    private static final Duration DEFAULT_OVERLAP = Duration.ofDays(1);

    private CredentialMapping() {}

    static CreateCredential toCommand(CreateCredentialRequest request, String key, String authority) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<CredentialId> id = checks.check("credential_id", () -> new CredentialId(request.getCredentialId()));
        Supplier<Role> role =
                checks.check("role", () -> ProgramCredential.requireRole(RoleMapping.role(request.getRole())));
        Supplier<Duration> lifetime = checks.check(
                "lifetime", () -> request.hasLifetime() ? lifetime(request.getLifetime()) : DEFAULT_LIFETIME);
        return checks.result(() -> new CreateCredential(id.get(), role.get(), lifetime.get(), key, authority));
    }

    static RotateCredential toCommand(RotateCredentialRequest request, String key, String authority) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<CredentialId> id = checks.check("name", () -> Names.credential(request.getName()));
        Supplier<Optional<Duration>> lifetime = checks.check(
                "lifetime",
                () -> request.hasLifetime() ? Optional.of(lifetime(request.getLifetime())) : Optional.empty());
        Supplier<Duration> overlap = checks.check(
                "overlap",
                () -> request.hasOverlap()
                        ? ProgramCredential.requireOverlap(Times.duration(request.getOverlap()))
                        : DEFAULT_OVERLAP);
        return checks.result(() -> new RotateCredential(id.get(), lifetime.get(), overlap.get(), key, authority));
    }

    static RevokeCredential toCommand(RevokeCredentialRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        return new RevokeCredential(checks.required("name", () -> Names.credential(request.getName())));
    }

    private static Duration lifetime(com.google.protobuf.Duration lifetime) {
        return ProgramCredential.requireLifetime(Times.duration(lifetime));
    }

    static Credential toProto(ProgramCredential credential, LogTime now) {
        var proto = Credential.newBuilder()
                .setName(Names.ofCredential(credential.id()))
                .setRole(RoleMapping.toProto(credential.role()))
                .setLifetime(Times.of(credential.lifetime()))
                .setExpireTime(Times.of(credential.current().expires()))
                .setRotationDue(CredentialWarnings.isDue(credential, now));
        credential.previous().stream()
                .filter(key -> key.isValid(now))
                .map(CredentialKey::expires)
                .reduce(LogTime::max)
                .ifPresent(end -> proto.setOverlapEndTime(Times.of(end)));
        return proto.build();
    }
}
