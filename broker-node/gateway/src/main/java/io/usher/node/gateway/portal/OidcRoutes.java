package io.usher.node.gateway.portal;

import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.AccountChecks.CheckCredential;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.site.PortalSettings;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.oidc.OidcClient;
import io.usher.node.oidc.TokenException;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest.Outcome;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

/** Signing in and out at an OpenID Connect provider. Any gateway finishes what another one began. Thread-safe. */
final class OidcRoutes {
    private static final String CALLBACK = PortalSettings.OIDC_CALLBACK;

    private final PortalSettings settings;
    private final SignInCookies cookies;
    private final Replies replies;
    private final Attempts attempts;

    OidcRoutes(PortalSettings settings, SignInCookies cookies, Replies replies, Attempts attempts) {
        this.attempts = attempts;
        this.settings = settings;
        this.cookies = cookies;
        this.replies = replies;
    }

    void addTo(Router router) {
        router.get("/oidc/start").handler(context -> lead(context, this::start));
        router.get(CALLBACK).handler(context -> lead(context, this::finish));
    }

    /** A failure redirects to the sign-in page, which shows it in the user's language. */
    private void lead(RoutingContext context, BiFunction<Exchange, SignInMethods, Future<String>> step) {
        Exchange exchange = new Exchange(context);
        exchange.after(settings.awaitMethods())
                // A page that was opened before the provider was removed returns to the present methods.
                .compose(methods ->
                        methods.provider().isPresent() ? step.apply(exchange, methods) : Future.succeededFuture("/"))
                .otherwise(cause ->
                        "/?problem=" + replies.refusal(exchange, cause).reason().code())
                .onSuccess(context::redirect);
    }

    private Future<String> start(Exchange exchange, SignInMethods methods) {
        OidcClient client = methods.provider().orElseThrow();
        // The provider's own session may have outlasted the sign-out or the lock.
        boolean mustAuthenticate = cookies.hasSignedOut(exchange);
        return ask(exchange, () -> client.begin(URI.create(exchange.origin() + CALLBACK), mustAuthenticate))
                .map(start -> {
                    PendingSignIns.add(exchange, start.pending());
                    return start.location().toString();
                });
    }

    private Future<String> finish(Exchange exchange, SignInMethods methods) {
        OidcClient client = methods.provider().orElseThrow();
        Map<String, String> query = new TreeMap<>();
        exchange.context().queryParams().forEach(query::put);
        Optional<String> pending = PendingSignIns.take(exchange, query.getOrDefault("state", ""));
        if (pending.isEmpty()) {
            // The Back button leads here, too. Only the page can tell whether the user is signed in already: the
            // browser withholds that cookie after a redirect from another site.
            return Future.succeededFuture("/?problem=provider_expired");
        }
        return exchange.context()
                .vertx()
                .executeBlocking(
                        () -> client.finish(URI.create(exchange.origin() + CALLBACK), pending.get(), query), false)
                .recover(cause -> report(exchange, cause).compose(reported -> failed(exchange, cause)))
                .compose(person -> signIn(exchange, methods, person))
                .map("/");
    }

    private Future<Visitor> signIn(Exchange exchange, SignInMethods methods, OidcClient.SignedIn person) {
        String provider = methods.provider().orElseThrow().provider();
        CreateSignInRequest.Builder request = CreateSignInRequest.newBuilder()
                .setSignIn(SignIn.newBuilder()
                        .setUser(person.name())
                        .addAllGroups(person.groups())
                        .setGroupsUnknown(person.groupsUnknown())
                        .setMethod(SignIn.Method.METHOD_OPENID_CONNECT))
                .setFollowsSiteConfig(methods.areOfSite())
                .setAccountDomain(methods.domain())
                .setProvider(provider)
                .setSubject(person.subject());
        SignInSecrets secrets =
                SignInSecrets.ofProvider(person.idToken(), person.windowsAccount(), person.authenticationAge());
        CheckCredential forChecks =
                new CheckCredential(person.refreshToken(), provider, Optional.of(methods.ofRefreshToken()));
        return cookies.create(exchange, request, secrets, forChecks, person.factorClaims())
                .recover(cause -> CallFailures.reason(cause).equals("account_mismatch")
                        ? attempts.failedAtProvider(exchange, Outcome.OUTCOME_PROVIDER_REFUSED)
                                .compose(reported -> Future.failedFuture(cause))
                        : Future.failedFuture(cause));
    }

    /** Returns where to redirect the browser after signing out. */
    Future<String> signOut(Exchange exchange, Visitor visitor) {
        Optional<OidcClient> client = settings.methods().provider();
        if (client.isEmpty() || visitor.signIn().getMethod() != SignIn.Method.METHOD_OPENID_CONNECT) {
            return Future.succeededFuture("/");
        }
        Optional<String> idToken = Optional.of(visitor.secrets().idToken()).filter(token -> !token.isEmpty());
        return ask(exchange, () -> client.get().signOut(idToken, URI.create(exchange.origin() + "/")))
                .map(location -> location.map(URI::toString).orElse("/"))
                .otherwise("/?problem=provider_failed");
    }

    private Future<Void> report(Exchange exchange, Throwable cause) {
        boolean isRefusal = cause instanceof TokenException known && !known.isTemporary();
        return attempts.failedAtProvider(
                exchange, isRefusal ? Outcome.OUTCOME_PROVIDER_REFUSED : Outcome.OUTCOME_UNAVAILABLE);
    }

    private <T> Future<T> ask(Exchange exchange, Callable<T> question) {
        return exchange.context().vertx().executeBlocking(question, false).recover(cause -> failed(exchange, cause));
    }

    private <T> Future<T> failed(Exchange exchange, Throwable cause) {
        if (!(cause instanceof TokenException)) {
            return Future.failedFuture(cause);
        }
        replies.log(exchange, GatewayReason.PROVIDER_FAILED, String.valueOf(cause.getMessage()));
        return Future.failedFuture(new PortalException(502, GatewayReason.PROVIDER_FAILED, "see the gateway log"));
    }
}
