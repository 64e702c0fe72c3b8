package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports once that the session host has answered, so that its process for this connection runs, or that it closed the
 * connection.
 */
@ChannelHandler.Sharable // Shared by attempts to connect, of which one succeeds.
final class FirstAnswer extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(FirstAnswer.class);

    private final Channel client;
    private final boolean offersTls;
    private final Runnable answered;
    private final Runnable leftUnanswered;

    /** @param offersTls whether the client does */
    FirstAnswer(Channel client, boolean offersTls, Runnable answered, Runnable leftUnanswered) {
        this.client = client;
        this.offersTls = offersTls;
        this.answered = answered;
        this.leftUnanswered = leftUnanswered;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (client.isOpen()) {
            leftUnanswered.run();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (offersTls && HostAnswer.isWithoutTls((ByteBuf) message)) {
            LOG.warn(
                    "session host {} uses no TLS, which client={} offers: the password is readable in transit; set"
                            + " security_layer=tls in xrdp.ini, and let xrdp read its certificate and key",
                    context.channel().remoteAddress(),
                    ClientOrigin.of(client));
        }
        answered.run();
        context.fireChannelRead(message);
        context.pipeline().remove(this);
    }
}
