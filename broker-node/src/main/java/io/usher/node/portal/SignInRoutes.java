package io.usher.node.portal;

import com.google.common.base.Ticker;
import io.usher.node.gateway.BrokerCalls;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signing in with a password or a link, signing out, and who is signed in. Thread-safe. */
final class SignInRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(SignInRoutes.class);

    /** The longest name or password that RDP carries. */
    private static final int LONGEST_TEXT = 255;

    private final SignInCookies cookies;
    private final PasswordChecks passwords;
    private final Optional<OidcRoutes> provider;
    private final PortalMetrics metrics;
    private final AttemptLimits attempts = new AttemptLimits(Ticker.systemTicker());

    SignInRoutes(
            SignInCookies cookies, PasswordChecks passwords, Optional<OidcRoutes> provider, PortalMetrics metrics) {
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
        router.post("/api/sign-out").handler(Replies.json(this::signOut));
        provider.ifPresent(routes -> routes.addTo(router));
    }

    private JsonObject describe(Optional<Visitor> visitor) {
        JsonObject ways = JsonObject.of("password", passwords.areOffered(), "provider", provider.isPresent());
        visitor.ifPresent(found -> ways.put("user", found.user()).put("staff", found.isStaff()));
        return ways;
    }

    private Future<JsonObject> signIn(Exchange exchange) {
        String user = exchange.text("user").strip();
        String password = exchange.text("password");
        if (!isTypable(user) || !isTypable(password)) {
            throw wrongPassword();
        }
        AttemptLimits.Attempt attempt = attempts.begin(user, exchange.client());
        return passwords
                .check(exchange, user, password)
                .onFailure(cause -> {
                    // PAM is slow to refuse, so a check that ran out of time tells as much as a refusal.
                    if (!BrokerCalls.reason(cause).equals(BrokerCalls.CHECK_TOO_SLOW)) {
                        attempt.giveBack();
                    }
                })
                .compose(person -> {
                    metrics.passwordChecked(person.isPresent());
                    if (person.isEmpty()) {
                        // Without the name: people type their password into the wrong field.
                        LOG.info(
                                "refused client={} reason=wrong_password",
                                exchange.client().getHostAddress());
                        throw wrongPassword();
                    }
                    attempt.giveBack();
                    return cookies.create(exchange, person.get(), SignInSecrets.ofPassword(password));
                })
                .map(visitor -> describe(Optional.of(visitor)));
    }

    private static boolean isTypable(String text) {
        return !text.isEmpty() && text.length() <= LONGEST_TEXT && text.chars().noneMatch(Character::isISOControl);
    }

    private static PortalException wrongPassword() {
        return new PortalException(401, "wrong_password", "the name or the password is wrong");
    }

    /** Answers with the address at which the browser goes on. */
    private Future<JsonObject> signOut(Exchange exchange) {
        return cookies.find(exchange)
                .compose(visitor -> visitor.isEmpty()
                        ? Future.succeededFuture("/")
                        : cookies.delete(exchange, visitor.get())
                                .compose(deleted -> provider.map(routes -> routes.signOut(exchange, visitor.get()))
                                        .orElseGet(() -> Future.succeededFuture("/"))))
                .map(next -> JsonObject.of("next", next));
    }
}
