package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.rdp.NlaLogon;
import io.usher.node.wire.SignInToken;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Optional;

/**
 * The password that a user types for hosts that require NLA, if the sign-in has none that they accept. It has a sealed
 * cookie of its own: no other host gets it, and beside an ID token it would be too long for one response.
 */
final class WindowsPassword {

    static final String COOKIE = "usher-windows";

    private static final int ENTRY_BYTES = 16;

    private WindowsPassword() {}

    /** Keeps the password of a request for as long as the sign-in lasts. */
    static Future<JsonObject> keep(Exchange exchange, Visitor visitor) {
        String password = exchange.text("password");
        if (!Credentials.isTypable(password)) {
            throw PortalException.wrongPassword();
        }
        JsonObject secrets = SignInSecrets.ofPassword(password)
                .json()
                .put("entry", Base64.getEncoder().encodeToString(Seal.randomBytes(ENTRY_BYTES)));
        exchange.setCookie(COOKIE, visitor.seal().close(Seal.Purpose.WINDOWS_PASSWORD, secrets));
        return Future.succeededFuture(JsonObject.of());
    }

    /** @param ofSignIn is used until the user has typed another password; empty for none */
    static NlaLogon logon(Exchange exchange, Visitor visitor, String host, String ofSignIn) {
        // An agentless host reports the name that began the session, but the password belongs to this sign-in.
        Optional<String> account = host.isEmpty() ? Optional.empty() : Optional.of(visitor.windowsAccount());
        return exchange.cookie(COOKIE)
                .flatMap(value -> visitor.seal().open(Seal.Purpose.WINDOWS_PASSWORD, value))
                .map(kept -> new NlaLogon(host, account, SignInSecrets.of(kept).password(), kept.getString("entry")))
                .orElseGet(() -> new NlaLogon(host, account, ofSignIn, SignInToken.sha256(visitor.token())));
    }
}
