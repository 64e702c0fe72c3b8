package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * Reports once that a session host has got past TLS and NLA, and so sends its screen. That is encrypted, so only the
 * amount of traffic tells. Round trips count too, because an empty desktop takes few bytes.
 */
final class ScreenWatch extends ChannelDuplexHandler {
    /** TLS with a chain of certificates and a refused password take about half of this. */
    static final int HANDSHAKE_BYTES = 16 << 10;

    /** Negotiation takes one, TLS two or three, and NLA two to five. */
    static final int HANDSHAKE_ROUND_TRIPS = 10;

    private final ConnectionListener listener;
    private long bytes;
    private int roundTrips;
    private boolean awaitsAnswer;

    ScreenWatch(ConnectionListener listener) {
        this.listener = listener;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        awaitsAnswer = true;
        super.write(context, message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        bytes += ((ByteBuf) message).readableBytes();
        roundTrips += awaitsAnswer ? 1 : 0;
        awaitsAnswer = false;
        context.fireChannelRead(message);
        if (bytes > HANDSHAKE_BYTES || roundTrips > HANDSHAKE_ROUND_TRIPS) {
            context.pipeline().remove(this);
            listener.showsScreen();
        }
    }
}
