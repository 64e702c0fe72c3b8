package io.usher.node.rdp;

import com.google.common.net.InetAddresses;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol.AddressFamily;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the client's address from the PROXY protocol header that a load balancer sends first. */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class ProxyHeaderHandler extends ChannelInboundHandlerAdapter {
    /**
     * Size limit for the extensions in a header of version 2, such as certificates and host names. Usher uses none of
     * them.
     */
    static final int MAXIMUM_FACTS = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(ProxyHeaderHandler.class);

    private final BooleanSupplier isAmongFew;
    private final Refusals refusals;
    private boolean isRefused;

    /** @param isAmongFew counts the client, once its address is known; false if its address has too many */
    ProxyHeaderHandler(BooleanSupplier isAmongFew, Refusals refusals) {
        this.isAmongFew = isAmongFew;
        this.refusals = refusals;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HAProxyMessage header) {
            try {
                client(header)
                        .ifPresent(named -> ClientOrigin.set(
                                context.channel(), named, InetAddresses.forString(header.destinationAddress())));
            } finally {
                header.release();
            }
            if (!isAmongFew.getAsBoolean()) {
                refuse(context, new Direction.Away(GatewayReason.TOO_MANY_OF_ADDRESS, ""));
            }
        } else if (isRefused) {
            ReferenceCountUtil.release(message);
        } else {
            // A connection that ends before this point may be a health check of the balancer.
            context.pipeline().remove(this);
            context.fireChannelRead(message);
        }
    }

    /** A health check of a balancer has a header that names no client. */
    private static Optional<InetSocketAddress> client(HAProxyMessage header) {
        AddressFamily family = header.proxiedProtocol().addressFamily();
        boolean isNamed = header.command() == HAProxyCommand.PROXY
                && (family == AddressFamily.AF_IPv4 || family == AddressFamily.AF_IPv6);
        return isNamed
                ? Optional.of(
                        new InetSocketAddress(InetAddresses.forString(header.sourceAddress()), header.sourcePort()))
                : Optional.empty();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("load balancer {} made a health check", ClientOrigin.of(context.channel()), cause);
            context.close();
        } else if (!isRefused) {
            refuse(
                    context,
                    new Direction.Away(
                            GatewayReason.PROXY_HEADER,
                            "expected a PROXY protocol header, as this address is in clients.balancers; set"
                                    + " send-proxy or send-proxy-v2 there"));
        }
    }

    private void refuse(ChannelHandlerContext context, Direction.Away away) {
        isRefused = true;
        refusals.close(context.channel(), away);
    }
}
