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
    private static final int HANDSHAKE_ROUND_TRIPS = 10;

    /** A portal's NLA takes at most two. Its whole logon can take fewer than the handshake of another client. */
    private static final int PORTAL_HANDSHAKE_ROUND_TRIPS = 6;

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
        int maxRoundTrips = listener.isPortal() ? PORTAL_HANDSHAKE_ROUND_TRIPS : HANDSHAKE_ROUND_TRIPS;
        if (bytes > HANDSHAKE_BYTES || roundTrips > maxRoundTrips) {
            context.pipeline().remove(this);
            listener.showsScreen();
        }
    }
}
