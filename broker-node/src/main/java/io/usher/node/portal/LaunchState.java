package io.usher.node.portal;

import io.grpc.Status;
import io.usher.node.gateway.BrokerCalls;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.vertx.core.Future;
import java.util.Locale;

/** What has become of a launch, as the page of a desktop needs to know when its connection ends. */
enum LaunchState {
    /** The user has not arrived at the host with it. */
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

    static Future<LaunchState> of(Launch launch, Exchange exchange, BrokerCalls brokers) {
        GetSessionRequest request =
                GetSessionRequest.newBuilder().setName(launch.session()).build();
        return exchange.after(brokers.call(SessionServiceGrpc.getGetSessionMethod(), request))
                .map(answer -> of(launch, answer.getSession()))
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? Future.succeededFuture(ENDED)
                        : Future.failedFuture(cause));
    }

    static LaunchState of(Launch launch, Session session) {
        if (session.getState() == Session.State.STATE_ENDED) {
            return session.getHostKey().isEmpty() ? NOT_STARTED : ENDED;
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

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
