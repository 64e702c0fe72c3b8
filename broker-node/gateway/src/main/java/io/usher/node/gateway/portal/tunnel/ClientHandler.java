package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.usher.node.web.ConnectionTimeouts;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a connection over from Vert.x, which can neither upgrade a request that is no GET nor send a body without
 * framing, and passes its events to a tunnel. From then on Vert.x only learns that the connection has closed.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class ClientHandler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

    /** What a connection carries. */
    enum Role {
        WEBSOCKET,
        /** The gateway's packets, as the body of a response. */
        OUT,
        /** The client's packets, as the body of a request. */
        IN
    }

    private final Role role;
    private @Nullable Tunnel tunnel;

    private ClientHandler(Role role) {
        this.role = role;
    }

    /** Takes a connection whose request head has just been read, and returns the tunnel that it belongs to. */
    static Tunnel takeOver(Channel channel, Role role, Function<ChannelHandlerContext, Tunnel> tunnelOf) {
        ChannelPipeline pipeline = channel.pipeline();
        // A user may be idle. Keep-alives and the listener's TCP timeouts find a client that has vanished.
        pipeline.remove(IdleStateHandler.class);
        ConnectionTimeouts.remove(channel);
        ClientHandler handler = new ClientHandler(role);
        pipeline.addBefore(pipeline.lastContext().name(), "tunnel", handler);
        channel.config().setAutoRead(role == Role.OUT);
        handler.tunnel = tunnelOf.apply(pipeline.context(handler));
        return handler.tunnel;
    }

    private Tunnel tunnel() {
        return Objects.requireNonNull(tunnel);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof WebSocketFrame frame) {
                read(context, frame);
            } else if (role == Role.IN && message instanceof HttpContent chunk) {
                pass(chunk.content());
                if (chunk instanceof LastHttpContent) {
                    tunnel().execute(tunnel()::close);
                }
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void read(ChannelHandlerContext context, WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame) {
            tunnel().close();
        } else if (frame instanceof PingWebSocketFrame) {
            if (context.channel().isWritable()) {
                context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
            }
        } else if (!(frame instanceof PongWebSocketFrame)) {
            pass(frame.content());
        }
    }

    private void pass(ByteBuf bytes) {
        bytes.retain();
        tunnel().execute(() -> {
            try {
                tunnel().fromClient(bytes);
            } finally {
                bytes.release();
            }
        });
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (role != Role.OUT) {
            tunnel().execute(tunnel()::clientReadComplete);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (role != Role.IN) {
            tunnel().clientWritabilityChanged();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        tunnel().execute(tunnel()::close);
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a client's connection to a tunnel broke", cause);
        context.close();
    }
}
