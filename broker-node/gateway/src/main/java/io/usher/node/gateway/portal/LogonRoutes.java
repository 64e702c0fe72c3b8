package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.signin.PortalReason;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Session;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.Set;

/**
 * Takes a page's report on a logon. What counts for or against the host is taken from the session, so a false report
 * affects only its own user. Thread-safe.
 */
record LogonRoutes(SiteClient brokers, Catalog catalog, LogonReports reports) {
    /** The host works, so the user's next click need not avoid it. */
    private static final Set<String> PASSWORD_REFUSALS = Set.of("windows_password_refused", "windows_password_expired");

    void addTo(Router router, SignInCookies cookies) {
        router.post("/api/logon-failed").handler(Replies.json(cookies.required(this::failed)));
        router.post("/api/logon-succeeded").handler(Replies.json(cookies.required(this::succeeded)));
        router.post("/api/host-password")
                .handler(Replies.json(
                        cookies.required((exchange, visitor) -> HostPassword.keep(exchange, visitor, brokers))));
    }

    private Future<JsonObject> failed(Exchange exchange, Visitor visitor) {
        Launch launch = Launch.open(visitor, exchange.text("launch"));
        String reason = exchange.text("reason");
        if (!PortalReason.isValid(reason)) {
            throw PortalException.malformed("an error code in the field reason");
        }
        return LaunchState.session(launch, exchange, brokers).compose(found -> {
            if (found.isEmpty() || LaunchState.of(launch, found) == LaunchState.TAKEN_OVER) {
                return Future.succeededFuture(JsonObject.of());
            }
            Future<LogonOutcome> counted = PASSWORD_REFUSALS.contains(reason)
                    ? Future.succeededFuture(LogonOutcome.LOGON_OUTCOME_DENIED)
                    : outcome(exchange, visitor, launch, found.get());
            return counted.compose(outcome -> exchange.after(
                            reports.failed(launch.session(), launch.fence(), outcome, PortalReason.toDetail(reason))))
                    .map(response -> new JsonObject()
                            .put("released", response.getReleased())
                            .put("denied", response.getDenied())
                            .put("lastHost", response.getLastHost())
                            .put("host", Catalog.id(found.get().getHost()))
                            .put("started", LaunchState.hasStarted(found.get()))
                            .put("cause", cause(response.getCause())));
        });
    }

    /** An application that fails to start is no fault of the host. */
    private Future<LogonOutcome> outcome(Exchange exchange, Visitor visitor, Launch launch, Session session) {
        if (!hasFailed(launch, session)) {
            return Future.succeededFuture(LogonOutcome.LOGON_OUTCOME_NO_RESPONSE);
        }
        return catalog.resource(
                        exchange, visitor, Catalog.id(session.getLaunchFailure().getResource()))
                .map(resource -> resource.getKind() == Resource.Kind.KIND_APPLICATION
                        ? LogonOutcome.LOGON_OUTCOME_NO_RESPONSE
                        : LogonOutcome.LOGON_OUTCOME_NO_DESKTOP);
    }

    private static boolean hasFailed(Launch launch, Session session) {
        return session.getLaunchFailure().getFence().equals(launch.fence());
    }

    /** Returns the code of the page's message. */
    private static String cause(HealthProblem.Cause cause) {
        return switch (cause) {
            case CAUSE_UNSPECIFIED -> "";
            case CAUSE_RDP_SERVER_DOWN,
                    CAUSE_RDP_SERVER_UNRESPONSIVE,
                    CAUSE_SESSION_MANAGER_DOWN,
                    CAUSE_SESSION_MANAGER_UNRESPONSIVE -> "host_service_down";
            case CAUSE_UNTRUSTED_IDENTITY -> "host_certificate";
            case CAUSE_DISK -> "host_disk";
            case CAUSE_UNREACHABLE -> "host_unreachable";
            case CAUSE_PROGRAM,
                    CAUSE_NOT_SET_UP,
                    CAUSE_NOT_MOUNTED,
                    CAUSE_LOCAL_HOMES,
                    CAUSE_LOGONS_FAILING,
                    UNRECOGNIZED -> "host_unhealthy";
        };
    }

    private Future<JsonObject> succeeded(Exchange exchange, Visitor visitor) {
        Launch launch = Launch.open(visitor, exchange.text("launch"));
        int millis = exchange.number("milliseconds");
        if (millis <= 0) {
            throw PortalException.malformed("a positive integer in the field milliseconds");
        }
        return LaunchState.session(launch, exchange, brokers).compose(found -> {
            boolean hasStarted = found.filter(session -> LaunchState.hasStarted(session) && !hasFailed(launch, session))
                    .isPresent();
            return launch.isNew() && hasStarted
                    ? exchange.after(reports.succeeded(launch.session(), launch.fence(), Duration.ofMillis(millis)))
                            .map(JsonObject.of())
                    : Future.succeededFuture(JsonObject.of());
        });
    }
}
