package io.usher.node.gateway.portal;

import io.usher.node.gateway.BrokerCheck;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The health check for load balancers. Thread-safe. */
record HealthRoute(BrokerCheck check) implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(HealthRoute.class);

    private static final Duration BETWEEN_CONTACTS = Duration.ofSeconds(61);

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
                tick -> check.run().whenComplete((answer, cause) -> {
                    if (cause != null) {
                        LOG.warn("portal health check failed: {}", CallFailures.message(cause));
                    }
                }));
    }

    @Override
    public void handle(RoutingContext context) {
        new Exchange(context)
                .after(check.problem())
                .onSuccess(problem -> context.response()
                        .setStatusCode(problem.isEmpty() ? 200 : 503)
                        .putHeader("content-type", "text/plain")
                        .end(problem.orElse("ok") + "\n"));
    }
}
