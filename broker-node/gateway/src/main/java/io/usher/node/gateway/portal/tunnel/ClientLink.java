package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.net.InetAddress;
import java.util.Optional;

/**
 * The client's side of a tunnel: one WebSocket, or one HTTP connection for each direction. Runs on the event loop of
 * the connection to which it writes.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class ClientLink {
    private final InetAddress address;
    private final ChannelHandlerContext out;
    private final boolean isWebSocket;
    private Optional<ChannelHandlerContext> in = Optional.empty();

    ClientLink(InetAddress address, ChannelHandlerContext out, boolean isWebSocket) {
        this.address = address;
        this.out = out;
        this.isWebSocket = isWebSocket;
    }

    InetAddress address() {
        return address;
    }

    /** Returns the name of its transport in logs and metrics. */
    String transport() {
        return isWebSocket ? "websocket" : "two_connections";
    }

    EventLoop eventLoop() {
        return out.channel().eventLoop();
    }

    Channel outbound() {
        return out.channel();
    }

    /** Sets the connection on which the client's packets arrive. */
    void readFrom(ChannelHandlerContext connection) {
        in = Optional.of(connection);
    }

    /** Asks for one more read, which ends with {@link Tunnel#clientReadComplete}. */
    void read() {
        in.ifPresent(ChannelHandlerContext::read);
    }

    void write(ByteBuf packet) {
        out.write(isWebSocket ? new BinaryWebSocketFrame(packet) : packet, out.voidPromise());
    }

    void flush() {
        out.flush();
    }

    void send(ByteBuf packet) {
        write(packet);
        flush();
    }

    void close() {
        if (isWebSocket) {
            out.write(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
        } else {
            // A client that sees this connection end might not read the reason on the other one.
            in.ifPresent(connection -> out.channel().closeFuture().addListener(closed -> connection.close()));
        }
        Channels.closeAfterFlush(out);
    }
}
