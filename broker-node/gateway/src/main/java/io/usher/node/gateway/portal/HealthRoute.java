package io.usher.node.gateway.portal;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The health check for load balancers. It passes if reads of sessions and sign-ins succeed, which requires a reachable
 * broker, a primary with a quorum, and a valid gateway certificate with both of its roles. Thread-safe.
 */
final class HealthRoute implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(HealthRoute.class);

    /** Longer than an election, so that an election does not take the gateway out of a load balancer. */
    private static final Duration LIMIT = Duration.ofSeconds(3);
    /** The endpoint is unauthenticated, so the result is cached for this long. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final Duration BETWEEN_CONTACTS = Duration.ofSeconds(61);

    private final Supplier<CompletionStage<?>> read;

    HealthRoute(SiteClient brokers) {
        ListSessionsRequest request =
                ListSessionsRequest.newBuilder().setUser("health-check").build();
        GetSignInRequest unknown =
                GetSignInRequest.newBuilder().setToken(SignInToken.create()).build();
        this.read = Suppliers.memoizeWithExpiration(
                () -> brokers.callAsync(SessionServiceGrpc.getListSessionsMethod(), request, LIMIT)
                        .thenCompose(
                                sessions -> brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), unknown, LIMIT))
                        .exceptionallyCompose(
                                cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                                        ? CompletableFuture.completedStage(GetSignInResponse.getDefaultInstance())
                                        : CompletableFuture.failedStage(cause)),
                FRESH);
    }

    void addTo(Router router, Vertx vertx) {
        keepInTouch(vertx);
        router.route("/healthz").method(HttpMethod.GET).method(HttpMethod.HEAD).handler(this);
    }

    /**
     * Checks now and then every minute. This keeps a connection ready for the first user, and lets an idle gateway
     * discover new brokers before the configured ones fail.
     */
    private void keepInTouch(Vertx vertx) {
        vertx.setPeriodic(
                0,
                BETWEEN_CONTACTS.toMillis(),
                tick -> read.get().whenComplete((answer, cause) -> {
                    if (cause != null) {
                        LOG.warn("portal health check failed: {}", CallFailures.message(cause));
                    }
                }));
    }

    @Override
    public void handle(RoutingContext context) {
        new Exchange(context)
                .after(read.get())
                .onComplete(answer -> context.response()
                        .setStatusCode(answer.succeeded() ? 200 : 503)
                        .putHeader("content-type", "text/plain")
                        .end(
                                answer.succeeded()
                                        ? "ok\n"
                                        : "no broker serves: " + CallFailures.reason(answer.cause()) + "\n"));
    }
}
