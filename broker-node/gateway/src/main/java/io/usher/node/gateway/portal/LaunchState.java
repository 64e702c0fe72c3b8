package io.usher.node.gateway.portal;

import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.core.model.host.InventoryEntry;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.vertx.core.Future;
import java.util.Locale;
import java.util.Optional;

/** What has become of a launch, as the page of a desktop needs to know when its connection ends. */
enum LaunchState {
    /** The user has not connected to the host yet. */
    PENDING,
    CONNECTED,
    DISCONNECTED,
    /** A later assignment has taken the session, as for another tab or device. */
    TAKEN_OVER,
    /** An administrator or a timer is ending the session. */
    ENDING,
    ENDED,
    /** The session ended before the user had a desktop. */
    NOT_STARTED,
    HOST_LOST;

    static Future<LaunchState> of(Launch launch, Exchange exchange, SiteClient brokers) {
        return session(launch, exchange, brokers).map(session -> of(launch, session));
    }

    /** Reads the session of a launch; empty if the brokers no longer keep it. */
    static Future<Optional<Session>> session(Launch launch, Exchange exchange, SiteClient brokers) {
        GetSessionRequest request =
                GetSessionRequest.newBuilder().setName(launch.session()).build();
        return exchange.after(brokers.callAsync(SessionServiceGrpc.getGetSessionMethod(), request))
                .map(answer -> Optional.of(answer.getSession()))
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    static LaunchState of(Launch launch, Optional<Session> session) {
        return session.map(found -> of(launch, found)).orElse(ENDED);
    }

    static LaunchState of(Launch launch, Session session) {
        if (session.getState() == Session.State.STATE_ENDED) {
            return hasStarted(session) ? ENDED : NOT_STARTED;
        }
        if (session.getState() == Session.State.STATE_LOST) {
            return HOST_LOST;
        }
        if (!session.getFence().equals(launch.fence())) {
            return TAKEN_OVER;
        }
        if (session.getPendingAction() == Session.Action.ACTION_LOG_OFF
                || session.getPendingAction() == Session.Action.ACTION_RESET) {
            return ENDING;
        }
        if (!session.getTicketRedeemed()) {
            return PENDING;
        }
        return session.getState() == Session.State.STATE_DISCONNECTED ? DISCONNECTED : CONNECTED;
    }

    /** Whether the session got as far as a desktop. A user at the logon window has only a provisional key. */
    static boolean hasStarted(Session session) {
        return !session.getHostKey().isEmpty() && !session.getHostKey().startsWith(InventoryEntry.ARRIVING_KEY);
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
