package io.usher.node.web;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sockets of one {@link WebServer}, with a limit on connections. Vert.x has no such limit, and reports a connection
 * only after its TLS handshake, which is too late to count it. Thread-safe.
 */
final class LimitedTransport extends NioTransport {

    static final int MAX_CONNECTIONS = 1_024;
    private static final int MAX_CONNECTIONS_PER_ADDRESS = 256;

    private final Map<Channel, InetAddress> clients = new ConcurrentHashMap<>();
    private volatile Optional<Channel> listener = Optional.empty();

    @Override
    public void configure(TcpConfig config, boolean isDomainSocket, ServerBootstrap bootstrap) {
        super.configure(config, isDomainSocket, bootstrap);
        bootstrap.handler(new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                listener = Optional.of(context.channel());
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel client = (Channel) accepted;
                if (client.remoteAddress() instanceof InetSocketAddress from && hasRoomFor(from.getAddress())) {
                    clients.put(client, from.getAddress());
                    client.closeFuture().addListener(closed -> clients.remove(client));
                    context.fireChannelRead(client);
                } else {
                    // The only way to close a channel that has no event loop yet.
                    client.unsafe().closeForcibly();
                }
            }
        });
    }

    /** An address on loopback may be a proxy for many clients, and has no limit of its own. */
    private boolean hasRoomFor(InetAddress address) {
        return clients.size() < MAX_CONNECTIONS
                && (address.isLoopbackAddress()
                        || Collections.frequency(clients.values(), address) < MAX_CONNECTIONS_PER_ADDRESS);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.orElseThrow().localAddress();
    }

    void stopAccepting() {
        listener.filter(Channel::isOpen).ifPresent(open -> open.close().awaitUninterruptibly());
    }

    void closeAll() {
        stopAccepting();
        clients.keySet().forEach(LimitedTransport::abort);
    }

    /** Closes a connection past Vert.x's handler, which would first wait until the client has read everything. */
    @SuppressWarnings("FutureReturnValueIgnored") // The channel's closeFuture is watched.
    static void abort(Channel client) {
        ChannelHandlerContext vertx = client.pipeline().lastContext();
        if (vertx == null) {
            client.close();
        } else {
            vertx.close();
        }
    }
}
