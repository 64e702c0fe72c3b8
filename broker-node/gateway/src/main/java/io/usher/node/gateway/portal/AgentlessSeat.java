package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.rdp.HostEnding;
import io.usher.node.signin.PortalReason;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.EndOwnSessionRequest;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.LogonServiceGrpc;
import io.vertx.core.Future;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A tab's seat on an agentless host, where only the connection shows that a logon was refused or a user logged off. */
record AgentlessSeat(SiteClient brokers, LogonReports reports, Exchange exchange, Visitor visitor, Launch launch) {
    private static final Logger LOG = LoggerFactory.getLogger(AgentlessSeat.class);

    private static final Set<LaunchState> SEATED =
            Set.of(LaunchState.PENDING, LaunchState.CONNECTED, LaunchState.DISCONNECTED);
    /** A probe that succeeds takes one second. */
    private static final long SLOW_PROBE_MILLIS = 1_500;

    /**
     * The gateway that proxies an agentless host can vanish without closing anything. The one that takes over reports
     * the session as disconnected.
     */
    Future<Boolean> hasHostMoved(ListenerProbes probes) {
        return probes.isListening(exchange, launch)
                .timeout(SLOW_PROBE_MILLIS, TimeUnit.MILLISECONDS)
                .otherwise(false)
                .compose(isListening -> isListening
                        ? Future.succeededFuture(false)
                        : LaunchState.of(launch, exchange, brokers).map(state -> state == LaunchState.DISCONNECTED));
    }

    Future<?> hostEnded(HostEnding ending) {
        return switch (ending.kind()) {
            case REFUSED -> refused(PortalReason.toDetail(ending.reason().code(), ending.detail()));
            case LOGGED_OFF -> free();
            case DISCONNECTED -> Future.succeededFuture();
        };
    }

    /**
     * After this outcome, the user's next click prefers another host. A session from an earlier launch stays, since it
     * may hold work.
     */
    private Future<?> refused(String detail) {
        LogonOutcome outcome = LogonOutcome.LOGON_OUTCOME_NO_RESPONSE;
        return exchange.after(reports.failed(launch.session(), launch.fence(), outcome, detail))
                .compose(report -> launch.isNew() ? free() : Future.succeededFuture());
    }

    /** Goes through the brokers, since another gateway may represent the host. Spares a later launch. */
    private Future<Void> free() {
        EndOwnSessionRequest request = EndOwnSessionRequest.newBuilder()
                .setSignInTokenSha256(SignInToken.sha256(visitor.token()))
                .setSession(launch.session())
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return LaunchState.of(launch, exchange, brokers)
                .compose(state -> SEATED.contains(state)
                        ? exchange.after(brokers.callAsync(LogonServiceGrpc.getEndOwnSessionMethod(), request))
                        : Future.succeededFuture())
                .onFailure(cause ->
                        LOG.warn("could not free the seat of session={}: {}", launch, CallFailures.message(cause)))
                .mapEmpty();
    }
}
