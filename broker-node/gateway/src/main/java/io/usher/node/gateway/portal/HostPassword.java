package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.Session;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * The password that a user types for hosts without NLA, if the sign-in has none that they accept. It is kept in a
 * sealed cookie, and only the pool that asked for it gets it.
 */
final class HostPassword {

    static final String COOKIE = "usher-host";

    private HostPassword() {}

    /** Keeps the password of a request for the pool of its launch, for as long as the sign-in lasts. */
    static Future<JsonObject> keep(Exchange exchange, Visitor visitor, SiteClient brokers) {
        String password = exchange.text("password");
        if (!Credentials.isTypable(password)) {
            throw PortalException.wrongPassword();
        }
        Launch launch = Launch.open(visitor, exchange.text("launch"));
        // If the brokers have forgotten the session, the next launch asks again.
        return LaunchState.session(launch, exchange, brokers)
                .onSuccess(found -> found.ifPresent(session -> {
                    JsonObject kept = SignInSecrets.ofPassword(password)
                            .json()
                            .put("pool", session.getPool())
                            .put("session", launch.session());
                    exchange.setCookie(COOKIE, visitor.seal().close(Seal.Purpose.HOST_PASSWORD, kept));
                }))
                .map(JsonObject.of());
    }

    /** Returns the password to log on with; empty if the portal has to ask. */
    static Future<String> choose(
            Exchange exchange, Visitor visitor, SiteClient brokers, Launch launch, PrepareLogonResponse host) {
        String ofSignIn = host.getPasswordRefused() ? "" : visitor.secrets().password();
        String automatic = host.getOneTimePassword().isEmpty() ? ofSignIn : host.getOneTimePassword();
        return exchange.cookie(COOKIE)
                .flatMap(value -> visitor.seal().open(Seal.Purpose.HOST_PASSWORD, value))
                .map(kept -> LaunchState.session(launch, exchange, brokers)
                        .map(found -> found.filter(session -> applies(kept, session, host))
                                        .isPresent()
                                ? SignInSecrets.of(kept).password()
                                : automatic))
                .orElseGet(() -> Future.succeededFuture(automatic));
    }

    /** A reconnect prefers a one-time password, unless that was refused: the typed one may contain a used code. */
    private static boolean applies(JsonObject kept, Session session, PrepareLogonResponse host) {
        return session.getPool().equals(kept.getString("pool"))
                && (host.getOneTimePassword().isEmpty()
                        || !LaunchState.hasStarted(session)
                        || session.getName().equals(kept.getString("session")));
    }
}
