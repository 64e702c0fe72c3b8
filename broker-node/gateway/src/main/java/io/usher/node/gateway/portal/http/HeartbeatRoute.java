package io.usher.node.gateway.portal.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.usher.node.web.WebServer;
import io.vertx.core.Handler;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A WebSocket that answers each text, so that a page that waits for a response notices the loss of the gateway. It is
 * open to anyone, for the sign-in page, so it holds only a few bytes in each direction.
 */
public final class HeartbeatRoute implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatRoute.class);
    /** The longest control frame. Pages send empty texts. */
    private static final int MAX_FRAME_BYTES = 125;

    private static final int MAX_UNSENT_BYTES = 2 << 10;

    @Override
    public void handle(RoutingContext context) {
        if (!context.request().canUpgradeToWebSocket()) {
            throw PortalException.malformed("a WebSocket");
        }
        Channel channel = WebServer.channel(context.request().connection());
        new Exchange(context)
                .toWebSocket()
                .onSuccess(socket -> answer(socket, channel))
                .onFailure(context::fail);
    }

    private static void answer(ServerWebSocket socket, Channel channel) {
        // Vert.x has one frame size for a whole server, and desktops need a large one.
        if (channel.pipeline().get(WebSocketFrameDecoder.class) != null) {
            channel.pipeline()
                    .replace(
                            WebSocketFrameDecoder.class,
                            "wsdecoder",
                            new WebSocket13FrameDecoder(true, false, MAX_FRAME_BYTES));
        }
        socket.setWriteQueueMaxSize(MAX_UNSENT_BYTES);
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
