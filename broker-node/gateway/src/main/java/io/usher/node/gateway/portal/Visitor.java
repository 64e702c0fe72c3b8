package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.PortalException;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.SignIn;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;

/** The person who is signed in with the cookie of a request. */
record Visitor(String token, SignIn signIn, SignInSecrets secrets) {
    private static final List<Role> STAFF = List.of(Role.ROLE_ADMIN, Role.ROLE_OPERATOR, Role.ROLE_AUDITOR);

    String user() {
        return signIn.getUser();
    }

    /** Returns the name for logons to Windows, with or without a domain. */
    String windowsAccount() {
        return secrets.windowsAccount().isEmpty() ? user() : secrets.windowsAccount();
    }

    boolean isStaff() {
        return !Collections.disjoint(signIn.getRolesList(), STAFF);
    }

    Seal seal() {
        return new Seal(token, signIn.getSalt().toByteArray());
    }

    /** Opens a text that the portal has sealed for this sign-in. */
    JsonObject open(Seal.Purpose purpose, String sealed) {
        return seal().open(purpose, sealed)
                .orElseThrow(() -> PortalException.malformed("a value that the portal issued for this sign-in"));
    }

    /** Without the token. */
    @Override
    public String toString() {
        return user();
    }
}
