package io.usher.node.api.mapping;

import io.usher.core.command.GrantRole;
import io.usher.core.command.RevokeRole;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.RevokeRoleRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps roles and their holders. */
public final class RoleMapping {

    /** Kinds of names that a caller can prove, in the order in which messages prefer them. */
    public static final List<String> KINDS =
            List.of("cn", "email", "dns", "uri", "ou", "o", "oidc", "oidc-group", "oidc-sub", "user", "group");

    private static final String REUSABLE = "oidc:";

    private static final EnumMapping<Role, io.usher.proto.v1.Role> ROLES =
            EnumMapping.of(Role.class, io.usher.proto.v1.Role.class, "ROLE_");

    private RoleMapping() {}

    public static GrantRole toCommand(GrantRoleRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<IdentityPattern> identity = checks.check("identity", () -> identity(request.getIdentity()));
        Supplier<Role> role = checks.check("role", () -> role(request.getRole()));
        return checks.result(() -> new GrantRole(identity.get(), role.get()));
    }

    public static RevokeRole toCommand(RevokeRoleRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<IdentityPattern> identity = checks.check("identity", () -> identity(request.getIdentity()));
        Supplier<Role> role = checks.check("role", () -> role(request.getRole()));
        return checks.result(() -> new RevokeRole(identity.get(), role.get()));
    }

    public static io.usher.proto.v1.RoleGrant toProto(RoleGrant grant) {
        return io.usher.proto.v1.RoleGrant.newBuilder()
                .setIdentity(grant.identity().value())
                .setRole(toProto(grant.role()))
                .setRevision(grant.granted().index())
                .build();
    }

    public static io.usher.proto.v1.Role toProto(Role role) {
        return ROLES.toProto(role);
    }

    /** Returns the role as people write it. */
    public static String word(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Checks a pattern for a kind of names that can be proven; an entry of the table that can match no caller is a
     * mistake.
     */
    public static IdentityPattern identity(String text) {
        IdentityPattern pattern = new IdentityPattern(text);
        String kind = text.substring(0, text.indexOf(':'));
        if (!KINDS.contains(kind)) {
            throw new IllegalArgumentException(
                    "must begin with one of " + KINDS + " and a colon, found '" + text + "'");
        }
        // Names of sign-ins are in the site's one spelling. A domain stays: without it user:*@corp would be everybody.
        return kind.equals("user") || kind.equals("group")
                ? new IdentityPattern(kind + ":" + NameForm.fold(text.substring(kind.length() + 1)))
                : pattern;
    }

    /** Returns a warning about granting a role to such an identity, if there is one. */
    public static Optional<String> warning(IdentityPattern identity) {
        String text = identity.value();
        return text.startsWith(REUSABLE)
                ? Optional.of(text + ": the issuer may give this name to another user later, who then has the role;"
                        + " oidc-sub:ISSUER#SUBJECT stays with one user, and 'usher role whoami' shows it to them")
                : Optional.empty();
    }

    public static Role role(io.usher.proto.v1.Role role) {
        return ROLES.toCore(role);
    }
}
