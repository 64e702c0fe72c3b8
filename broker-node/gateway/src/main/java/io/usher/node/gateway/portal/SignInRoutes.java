package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signing in with a password or a link, signing out, and who is signed in. Thread-safe. */
final class SignInRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(SignInRoutes.class);

    private final SignInCookies cookies;
    private final PasswordChecks passwords;
    private final Optional<OidcRoutes> provider;
    private final PortalMetrics metrics;
    private final Attempts attempts;

    SignInRoutes(
            SignInCookies cookies,
            PasswordChecks passwords,
            Optional<OidcRoutes> provider,
            PortalMetrics metrics,
            Attempts attempts) {
        this.attempts = attempts;
        this.cookies = cookies;
        this.passwords = passwords;
        this.provider = provider;
        this.metrics = metrics;
    }

    void addTo(Router router) {
        router.post("/api/visitor")
                .handler(Replies.json(exchange -> cookies.find(exchange).map(this::describe)));
        router.post("/api/sign-in").handler(Replies.json(this::signIn));
        router.post("/api/sign-in-link")
                .handler(Replies.json(exchange -> cookies.adopt(exchange, exchange.text("token"))
                        .map(visitor -> describe(Optional.of(visitor)))));
        router.post("/api/windows-password").handler(Replies.json(cookies.required(WindowsPassword::keep)));
        router.post("/api/sign-out").handler(Replies.json(this::signOut));
        provider.ifPresent(routes -> routes.addTo(router));
    }

    private JsonObject describe(Optional<Visitor> visitor) {
        JsonObject ways = JsonObject.of("password", passwords.areOffered(), "provider", provider.isPresent());
        visitor.ifPresent(found -> ways.put("user", found.user()).put("staff", found.isStaff()));
        return ways;
    }

    private Future<JsonObject> signIn(Exchange exchange) {
        Credentials typed = Credentials.of(exchange);
        return attempts.limited(exchange, typed.user(), () -> passwords.check(exchange, typed))
                .compose(verdict -> counted(exchange, verdict))
                .compose(person -> cookies.create(
                        exchange,
                        CreateSignInRequest.newBuilder().setSignIn(person),
                        SignInSecrets.ofPassword(
                                typed.newPassword().isEmpty() ? typed.password() : typed.newPassword()),
                        person.getMethod() == SignIn.Method.METHOD_DIRECTORY ? typed.user() : "",
                        List.of()))
                .map(visitor -> describe(Optional.of(visitor)));
    }

    private Future<SignIn.Builder> counted(Exchange exchange, PasswordVerdict verdict) {
        if (verdict.isWrong()) {
            metrics.passwordChecked(false);
            // Without the name: people type their password into the wrong field.
            LOG.info(
                    "refused client={} reason=wrong_password", exchange.client().getHostAddress());
        }
        return verdict.person().onSuccess(person -> metrics.passwordChecked(true));
    }

    /** Responds with the URL to go to next. */
    private Future<JsonObject> signOut(Exchange exchange) {
        return cookies.find(exchange)
                .compose(visitor -> visitor.isEmpty()
                        ? Future.succeededFuture("/")
                        : cookies.delete(exchange, visitor.get().token())
                                .compose(deleted -> provider.map(routes -> routes.signOut(exchange, visitor.get()))
                                        .orElseGet(() -> Future.succeededFuture("/"))))
                .map(next -> JsonObject.of("next", next));
    }
}
