package io.usher.node.gateway.portal.http;

import io.vertx.core.Handler;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A WebSocket that answers each text, so that a page that waits for a response notices the loss of the gateway. It is
 * open to anyone, for the sign-in page, and has the limits of any browser connection.
 */
public final class HeartbeatRoute implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatRoute.class);

    @Override
    public void handle(RoutingContext context) {
        if (!context.request().canUpgradeToWebSocket()) {
            throw PortalException.malformed("a WebSocket");
        }
        new Exchange(context).toWebSocket().onSuccess(HeartbeatRoute::answer).onFailure(context::fail);
    }

    private static void answer(ServerWebSocket socket) {
        socket.exceptionHandler(cause -> LOG.debug("heartbeats of client={} failed", socket.remoteAddress(), cause));
        socket.frameHandler(frame -> {
            if (socket.isClosed() || frame.isClose()) {
                return;
            }
            if (socket.writeQueueFull()) {
                // Responses, also those to ping frames, must not pile up for a client that does not read.
                socket.close();
            } else if (frame.isText()) {
                socket.writeTextMessage("ok");
            }
        });
    }
}
