package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.AccountChecks.CheckCredential;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.site.PortalSettings;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.rdp.GatewayReason;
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
    private final PortalSettings settings;
    private final PasswordChecks passwords;
    private final OidcRoutes provider;
    private final PortalMetrics metrics;
    private final Attempts attempts;

    SignInRoutes(
            SignInCookies cookies,
            PortalSettings settings,
            PasswordChecks passwords,
            OidcRoutes provider,
            PortalMetrics metrics,
            Attempts attempts) {
        this.attempts = attempts;
        this.cookies = cookies;
        this.settings = settings;
        this.passwords = passwords;
        this.provider = provider;
        this.metrics = metrics;
    }

    void addTo(Router router) {
        router.post("/api/visitor").handler(Replies.json(this::visitor));
        router.post("/api/sign-in").handler(Replies.json(this::signIn));
        router.post("/api/sign-in-link")
                .handler(Replies.json(exchange -> cookies.adopt(exchange, exchange.text("token"))
                        .map(visitor -> describe(Optional.of(visitor)))));
        router.post("/api/windows-password").handler(Replies.json(cookies.required(WindowsPassword::keep)));
        router.post("/api/sign-out").handler(Replies.json(this::signOut));
        provider.addTo(router);
    }

    /** Links and users who are signed in do not wait for this, so that they work whatever the site sets. */
    private Future<SignInMethods> requireMethods(Exchange exchange) {
        return exchange.after(settings.awaitMethods()).map(methods -> {
            if (methods.isEmpty()) {
                throw new PortalException(
                        503, GatewayReason.UNAVAILABLE, "no sign-in method works; see 'usher cluster status'");
            }
            return methods;
        });
    }

    private JsonObject describe(Optional<Visitor> visitor) {
        SignInMethods methods = settings.methods();
        JsonObject ways = JsonObject.of(
                "password",
                methods.takePasswords(),
                "provider",
                methods.provider().isPresent());
        visitor.ifPresent(found -> ways.put("user", found.user()).put("staff", found.isStaff()));
        visitor.map(found -> found.secrets().windowsAccount())
                .filter(account -> !account.isEmpty())
                .ifPresent(account -> ways.put("windowsAccount", account));
        return ways;
    }

    private Future<JsonObject> visitor(Exchange exchange) {
        cookies.finishSignOut(exchange);
        return cookies.find(exchange)
                .compose(found -> found.isPresent()
                        ? Future.succeededFuture(describe(found))
                        : requireMethods(exchange)
                                .compose(known -> cookies.findExpired(exchange))
                                .map(expired -> expired.isPresent()
                                        ? describe(found).put("passwordExpired", true)
                                        : describe(found)));
    }

    private Future<JsonObject> signIn(Exchange exchange) {
        return requireMethods(exchange)
                .compose(methods -> expiredSignIn(exchange, methods).compose(expired -> {
                    // The second factor was shown for the name in the cookie, so it allows no change under another one.
                    Credentials typed = expired.map(Visitor::secrets)
                            .map(kept -> Credentials.of(exchange, kept.expiredUser(), kept.password()))
                            .orElseGet(() -> Credentials.of(exchange));
                    return attempts.begin(exchange, typed.user())
                            .compose(attempt -> check(exchange, attempt, typed, expired, methods));
                }))
                .map(visitor -> describe(Optional.of(visitor)));
    }

    /**
     * Finds the sign-in that a new password continues. After the page for the second factor, the request has no name.
     */
    private Future<Optional<Visitor>> expiredSignIn(Exchange exchange, SignInMethods methods) {
        if (exchange.optionalText("newPassword").orElse("").isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        Optional<String> user = exchange.optionalText("user").map(String::strip);
        return cookies.findExpired(exchange)
                // The password in the cookie must not reach a server that was added since.
                .map(found ->
                        found.filter(expired -> expired.secrets().recipients().equals(methods.ofPassword())))
                .map(found -> user.isPresent()
                        ? found.filter(
                                expired -> expired.secrets().expiredUser().equals(user.get()))
                        : Optional.of(found.orElseThrow(PortalException::signedOut)));
    }

    private Future<Visitor> check(
            Exchange exchange,
            Attempts.Attempt attempt,
            Credentials typed,
            Optional<Visitor> expired,
            SignInMethods methods) {
        boolean lacksFactor = attempt.isFactorFirst() && expired.isEmpty();
        Credentials allowed = lacksFactor ? typed.withoutNewPassword() : typed;
        return passwords
                .check(exchange, allowed, methods)
                .compose(verdict -> attempts.checked(exchange, attempt, verdict))
                .compose(verdict -> lacksFactor && verdict.changeableBy().isPresent()
                        ? requireFactor(exchange, allowed, verdict, methods).map(verdict)
                        : Future.succeededFuture(verdict))
                .compose(verdict -> counted(exchange, verdict))
                .compose(person -> create(exchange, person, allowed, expired, methods));
    }

    /** Fails with the request for a second factor, unless the person is exempt. Sets the cookie in both cases. */
    private Future<Visitor> requireFactor(
            Exchange exchange, Credentials typed, PasswordVerdict verdict, SignInMethods methods) {
        CreateSignInRequest.Builder request = request(methods)
                .setSignIn(SignIn.newBuilder()
                        .setUser(verdict.account())
                        .setMethod(verdict.changeableBy().orElseThrow()))
                .setPasswordExpired(true);
        return cookies.create(
                exchange,
                request,
                SignInSecrets.ofExpired(typed, methods.ofPassword()),
                CheckCredential.NONE,
                List.of());
    }

    private Future<Visitor> create(
            Exchange exchange,
            CreateSignInRequest.Builder person,
            Credentials typed,
            Optional<Visitor> expired,
            SignInMethods methods) {
        boolean isChanged = !typed.newPassword().isEmpty();
        return cookies.create(
                exchange,
                request(methods)
                        .mergeFrom(person.build())
                        .setPasswordChanged(isChanged)
                        .setExpiredToken(expired.map(Visitor::token).orElse("")),
                SignInSecrets.ofPassword(isChanged ? typed.newPassword() : typed.password(), methods.ofPassword()),
                CheckCredential.ofName(
                        person.getSignIn().getMethod() == SignIn.Method.METHOD_DIRECTORY ? typed.user() : ""),
                List.of());
    }

    private static CreateSignInRequest.Builder request(SignInMethods methods) {
        CreateSignInRequest.Builder request = CreateSignInRequest.newBuilder()
                .setFollowsSiteConfig(methods.areOfSite())
                .setAccountDomain(methods.domain());
        methods.directory()
                .ifPresent(directory -> directory
                        .settings()
                        .servers()
                        .forEach(server -> request.addDirectoryServers(server.toString())));
        return request;
    }

    private Future<CreateSignInRequest.Builder> counted(Exchange exchange, PasswordVerdict verdict) {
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
        return cookies.signOut(exchange)
                .compose(visitor ->
                        visitor.isEmpty() ? Future.succeededFuture("/") : provider.signOut(exchange, visitor.get()))
                .map(next -> JsonObject.of("next", next));
    }
}
