package io.usher.node.gateway.portal.tunnel;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.usher.node.config.Address;
import io.usher.node.gateway.HostFailover;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The host's side of a tunnel: a TCP connection to the agent's RDP listener. Runs on the tunnel's event loop. */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class HostLink extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HostLink.class);

    private final Tunnel tunnel;
    private @Nullable ChannelHandlerContext context;

    private HostLink(Tunnel tunnel) {
        this.tunnel = tunnel;
    }

    /** Connects to the first address that accepts. The link reads nothing before {@link #setReading}. */
    static CompletableFuture<HostLink> open(Tunnel tunnel, EventLoop loop, List<Address> addresses) {
        return first(
                addresses,
                address -> HostNames.resolveLater(InetSocketAddress.createUnresolved(address.host(), address.port()))
                        .thenCompose(found -> found.isEmpty()
                                ? CompletableFuture.failedFuture(
                                        new UnknownHostException("cannot resolve " + address.host()))
                                : first(found, one -> connect(tunnel, loop, one))));
    }

    private static <T> CompletableFuture<HostLink> first(
            List<T> places, Function<T, CompletableFuture<HostLink>> connect) {
        CompletableFuture<HostLink> first = connect.apply(places.get(0));
        return places.size() == 1
                ? first
                : first.exceptionallyCompose(cause -> first(places.subList(1, places.size()), connect));
    }

    private static CompletableFuture<HostLink> connect(Tunnel tunnel, EventLoop loop, InetSocketAddress address) {
        HostLink link = new HostLink(tunnel);
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(Sockets.connecting())
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, HostFailover.CONNECT_MILLIS)
                .handler(link);
        Sockets.endWhenSilent(bootstrap::option);
        CompletableFuture<HostLink> connected = new CompletableFuture<>();
        ChannelFuture connecting = bootstrap.connect(address);
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                connected.complete(link);
            } else {
                connected.completeExceptionally(done.cause());
            }
        });
        return connected;
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    /** Writes a copy of the bytes. */
    void write(ByteBuf bytes) {
        context()
                .write(
                        context().alloc().ioBuffer(bytes.readableBytes()).writeBytes(bytes),
                        context().voidPromise());
    }

    void flush() {
        context().flush();
    }

    boolean isWritable() {
        return context().channel().isWritable();
    }

    void setReading(boolean isReading) {
        context().channel().config().setAutoRead(isReading);
    }

    void close() {
        Channels.closeAfterFlush(context());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            tunnel.fromHost(bytes);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext same) {
        tunnel.hostWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext same) {
        tunnel.hostClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext same, Throwable cause) {
        LOG.debug("a tunnel's connection to {} broke", same.channel().remoteAddress(), cause);
        same.close();
    }
}
