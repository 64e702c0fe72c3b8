package io.usher.node.gateway.portal.http;

import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import com.google.common.util.concurrent.RateLimiter;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.core.model.power.PowerFailure;
import io.usher.node.gateway.CallFailures;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.usher.node.web.StaticFiles;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the results and failures of routes into responses. Thread-safe. */
public final class Replies {
    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    private static final String TOO_LARGE = "the request is too large, or your sign-in has ended";

    /** Verdicts on a user's own host that the request itself has woken. */
    private static final Set<String> WAKING = Set.of("OFF", "STARTING", "STOPPING", "RESETTING");

    /** Unauthenticated clients can cause refusals, and must not fill the log with them. */
    private final RateLimiter lines = RateLimiter.create(1);

    /** Returns a handler that answers with the result of a route. */
    public static Handler<RoutingContext> json(Function<Exchange, Future<JsonObject>> route) {
        return context ->
                route.apply(new Exchange(context)).onSuccess(context::json).onFailure(context::fail);
    }

    /**
     * The same for a route that pages call periodically. Its answer has a "version", and nothing else if the request
     * has that as "known".
     */
    public static Handler<RoutingContext> jsonUnlessKnown(Function<Exchange, Future<JsonObject>> route) {
        return json(exchange -> route.apply(exchange).map(answer -> {
            String version = Hashing.murmur3_128()
                    .hashBytes(answer.toBuffer().getBytes())
                    .toString();
            boolean isKnown = exchange.optionalText("known").equals(Optional.of(version));
            return (isKnown ? new JsonObject() : answer).put("version", version);
        }));
    }

    /** Returns a handler that answers with the files below a path, which has no slash at its end. */
    public static Handler<RoutingContext> files(String prefix, StaticFiles files) {
        return context -> files.find(context.vertx(), context.normalizedPath().substring(prefix.length()))
                .map(file -> file.orElseThrow(
                        () -> new PortalException(404, GatewayReason.NOT_FOUND, "page not found; the portal is at /")))
                .onSuccess(file -> StaticFiles.sendCacheable(context, file))
                .onFailure(context::fail);
    }

    /** Answers a request that has failed. */
    public void failed(RoutingContext context) {
        PortalException refusal = context.failure() == null || context.statusCode() < 500
                ? new PortalException(
                        context.statusCode(),
                        GatewayReason.INVALID_ARGUMENT,
                        context.statusCode() == 413 ? TOO_LARGE : "malformed request")
                : refusal(new Exchange(context), context.failure());
        if (!context.response().headWritten() && !context.response().closed()) {
            context.response().setStatusCode(refusal.status());
            context.json(JsonObject.of("code", refusal.reason().code(), "message", refusal.getMessage()));
        }
    }

    /** Logs a refusal, unless another one has just been logged. */
    public void log(Exchange exchange, Reason reason, String text) {
        if (lines.tryAcquire()) {
            LOG.info("refused client={} reason={}: {}", exchange.client().getHostAddress(), reason.code(), text);
        }
    }

    /** A broker's message can name roles, rules and hosts, so it is only logged; the browser gets just the reason. */
    public PortalException refusal(Exchange exchange, Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof PortalException own) {
                return own;
            }
            if (cause instanceof CallFailedException) {
                String reason = CallFailures.reason(cause);
                log(exchange, new Reason.Other(reason), CallFailures.message(cause));
                if (CallFailures.isTransient(cause)) {
                    return new PortalException(
                            503, GatewayReason.UNAVAILABLE, "no broker responded in time; try again");
                }
                // If the broker rejects the gateway's credentials, that must not sign the user out.
                boolean isAboutGateway = Status.fromThrowable(cause).getCode() == Status.Code.UNAUTHENTICATED;
                return new PortalException(
                        409,
                        isAboutGateway ? GatewayReason.PERMISSION_DENIED : new Reason.Other(forUser(reason, cause)),
                        "request refused; see the gateway log");
            }
        }
        if (lines.tryAcquire()) {
            LOG.warn("a request of client={} failed", exchange.client(), failure);
        }
        return new PortalException(500, GatewayReason.INTERNAL, "internal error; see the gateway log");
    }

    /** Tells apart the causes for which the page has a sentence of its own. */
    private static String forUser(String reason, Throwable cause) {
        if (reason.equals("bound_host_unavailable") && WAKING.contains(CallFailures.detail(cause, "found"))) {
            return "machine_starting";
        }
        if (reason.equals("bound_host_unavailable")
                && CallFailures.detail(cause, "found").equals("UNHEALTHY")) {
            return "bound_host_unhealthy";
        }
        if (reason.equals("no_seat") && !CallFailures.detail(cause, "unhealthy").isEmpty()) {
            return "hosts_unhealthy";
        }
        boolean wasSilent = reason.equals("machine_failed")
                && CallFailures.detail(cause, "reason").startsWith(PowerFailure.NOT_REGISTERED);
        return wasSilent ? "machine_timed_out" : reason;
    }
}
