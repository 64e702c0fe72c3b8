package io.usher.node.portal;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.RateLimiter;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.usher.node.gateway.BrokerCalls;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the results and failures of routes into JSON. Thread-safe. */
final class Replies {
    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    /** Strangers can cause refusals, and must not fill the log with them. */
    private final RateLimiter lines = RateLimiter.create(1);

    /** Returns a handler that answers with the result of a route. */
    static Handler<RoutingContext> json(Function<Exchange, Future<JsonObject>> route) {
        return context ->
                route.apply(new Exchange(context)).onSuccess(context::json).onFailure(context::fail);
    }

    /** Answers a request that has failed. */
    void failed(RoutingContext context) {
        PortalException refusal = context.failure() == null || context.statusCode() < 500
                ? new PortalException(
                        context.statusCode(), "invalid_argument", "expected a request of the portal's pages")
                : refusal(new Exchange(context), context.failure());
        if (!context.response().headWritten() && !context.response().closed()) {
            context.response().setStatusCode(refusal.status());
            context.json(JsonObject.of("code", refusal.reason(), "message", refusal.getMessage()));
        }
    }

    /** Logs a refusal, unless another one has just been logged. */
    void log(Exchange exchange, String reason, String words) {
        if (lines.tryAcquire()) {
            LOG.info("refused client={} reason={}: {}", exchange.client().getHostAddress(), reason, words);
        }
    }

    /** The words of a broker name roles, rules and hosts: they go to the log, and the reason alone to the browser. */
    PortalException refusal(Exchange exchange, Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof PortalException own) {
                return own;
            }
            if (cause instanceof StatusRuntimeException || cause instanceof StatusException) {
                String reason = BrokerCalls.reason(cause);
                log(exchange, reason, BrokerCalls.words(cause));
                if (BrokerCalls.isTransient(cause)) {
                    return new PortalException(503, "unavailable", "no broker served in time; try again");
                }
                // A broker that does not know the gateway says nothing about the person.
                boolean isAboutGateway = Status.fromThrowable(cause).getCode() == Status.Code.UNAUTHENTICATED;
                return new PortalException(
                        409, isAboutGateway ? "permission_denied" : reason, "refused; the gateway's log says why");
            }
        }
        if (lines.tryAcquire()) {
            LOG.warn("a request of client={} failed", exchange.client(), failure);
        }
        return new PortalException(500, "internal", "the gateway failed; its log says why");
    }
}
