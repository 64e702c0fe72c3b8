package io.usher.node.portal;

import io.usher.node.oidc.OidcClient;
import io.usher.node.oidc.TokenException;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Signing in and out at an OpenID Connect provider. Any gateway finishes what another one began. Thread-safe. */
final class OidcRoutes {
    private static final String CALLBACK = "/oidc/callback";
    private static final String PENDING = "usher-pending";
    private static final Duration TIME_TO_SIGN_IN = Duration.ofMinutes(15);

    private final OidcClient client;
    private final SignInCookies cookies;
    private final Replies replies;

    OidcRoutes(OidcClient client, SignInCookies cookies, Replies replies) {
        this.client = client;
        this.cookies = cookies;
        this.replies = replies;
    }

    void addTo(Router router) {
        router.get("/oidc/start").handler(context -> lead(context, start(new Exchange(context))));
        router.get(CALLBACK).handler(context -> lead(context, finish(new Exchange(context))));
    }

    /** A failure leads to the sign-in page, which tells it in the user's language. */
    private void lead(RoutingContext context, Future<String> location) {
        location.otherwise(cause -> "/?problem="
                        + replies.refusal(new Exchange(context), cause).reason())
                .onSuccess(context::redirect);
    }

    private Future<String> start(Exchange exchange) {
        return ask(exchange, () -> client.begin(URI.create(exchange.origin() + CALLBACK)))
                .map(start -> {
                    exchange.setCookieForReturn(PENDING, start.pending(), TIME_TO_SIGN_IN);
                    return start.location().toString();
                });
    }

    private Future<String> finish(Exchange exchange) {
        Optional<String> pending = exchange.cookie(PENDING);
        if (pending.isEmpty()) {
            return Future.succeededFuture("/?problem=provider_failed");
        }
        exchange.removeCookie(PENDING);
        Map<String, String> query = new TreeMap<>();
        exchange.context().queryParams().forEach(query::put);
        return ask(exchange, () -> client.finish(URI.create(exchange.origin() + CALLBACK), pending.get(), query))
                .compose(person -> cookies.create(
                        exchange,
                        SignIn.newBuilder()
                                .setUser(person.name())
                                .addAllGroups(person.groups())
                                .setMethod(SignIn.Method.METHOD_OPENID_CONNECT),
                        SignInSecrets.ofIdToken(person.idToken())))
                .map("/");
    }

    /** Returns where the browser of a person goes who has just signed out here. */
    Future<String> signOut(Exchange exchange, Visitor visitor) {
        if (visitor.signIn().getMethod() != SignIn.Method.METHOD_OPENID_CONNECT) {
            return Future.succeededFuture("/");
        }
        Optional<String> idToken = Optional.of(visitor.secrets().idToken()).filter(token -> !token.isEmpty());
        return ask(exchange, () -> client.signOut(idToken, URI.create(exchange.origin() + "/")))
                .map(location -> location.map(URI::toString).orElse("/"))
                .otherwise("/?problem=provider_failed");
    }

    private <T> Future<T> ask(Exchange exchange, Callable<T> question) {
        return exchange.context().vertx().executeBlocking(question, false).recover(cause -> {
            if (!(cause instanceof TokenException)) {
                return Future.failedFuture(cause);
            }
            replies.log(exchange, "provider_failed", String.valueOf(cause.getMessage()));
            return Future.failedFuture(new PortalException(502, "provider_failed", "the gateway's log says why"));
        });
    }
}
