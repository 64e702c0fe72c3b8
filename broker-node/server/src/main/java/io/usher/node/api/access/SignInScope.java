package io.usher.node.api.access;

import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.UserFacts;

/** Checks who may create a sign-in: a portal for any user, and staff only for themselves. */
public final class SignInScope {

    private SignInScope() {}

    /** Whether the present caller may read salts. */
    public static boolean isPortal() {
        return Caller.current().hasAny(AccessTable.PORTALS);
    }

    /** Refuses a caller that is no portal. */
    public static void requirePortal() {
        if (!isPortal()) {
            throw Denial.of("signing in another person", AccessTable.PORTALS, Caller.current())
                    .because("other callers sign in only themselves, with METHOD_CALLER");
        }
    }

    /** Refuses a caller that is no portal: a hash is no proof of a sign-in. */
    public static void requirePortalForHash() {
        if (!isPortal()) {
            throw Denial.of("reading a sign-in by its hash", AccessTable.PORTALS, Caller.current())
                    .because("other callers need its token");
        }
    }

    /** Returns the claims of the present caller, who has to be staff, and not by a sign-in. */
    public static SignInClaims ofCaller(String salt) {
        Caller caller = Caller.current();
        if (caller.isSignedIn() || !caller.hasAny(AccessTable.READERS)) {
            throw Denial.of("signing in as the caller", AccessTable.READERS, caller)
                    .because(
                            caller.isSignedIn() ? "a sign-in cannot create another one" : "it is for the site's staff");
        }
        caller.requireNoCredential("signing in as the caller");
        Identity identity = caller.identity();
        String user = identity.user().isEmpty()
                ? identity.name().substring(identity.name().indexOf(':') + 1)
                : identity.user();
        FieldChecks checks = new FieldChecks();
        return new SignInClaims(
                checks.required("sign_in.user", () -> Names.user(user)),
                checks.required("sign_in.groups", () -> UserFacts.groups(identity.groups())),
                SignInMethod.CALLER,
                salt,
                identity.names(),
                VerifiedCertificate.encodedChain());
    }
}
