package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Waits a limited time for the first packet of a connection, and passes it on. */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class FirstPacketHandler extends ByteToMessageDecoder {
    /** The beginning of a PROXY protocol header: version 1 with its name, version 2 with line ends. */
    private static final int PROXY_1 = 0x50524F58;

    private static final int PROXY_2 = 0x0D0A0D0A;

    private final ProxiedConnection connection;
    private final Refusals refusals;
    private final long limitNanos;
    private boolean done;

    FirstPacketHandler(ProxiedConnection connection, Refusals refusals, long limitNanos) {
        this.connection = connection;
        this.refusals = refusals;
        this.limitNanos = limitNanos;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        var limit = context.executor().schedule(() -> late(context), limitNanos, TimeUnit.NANOSECONDS);
        context.channel().closeFuture().addListener(closed -> limit.cancel(false));
    }

    /** Another handler has taken the connection. */
    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        done = true;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (done) {
            in.skipBytes(in.readableBytes());
            return;
        }
        FirstPacketParsing parsing = FirstPacketParser.parse(in);
        if (parsing instanceof FirstPacketParsing.Invalid invalid) {
            refuse(context, in, invalid.fault());
        } else if (parsing instanceof FirstPacketParsing.Parsed parsed) {
            if (in.readableBytes() > parsed.length()) {
                refuse(context, in, FirstPacketParsing.Fault.TOO_EARLY);
                return;
            }
            in.skipBytes(parsed.length());
            done = true;
            context.channel().config().setAutoRead(false);
            context.pipeline().remove(this);
            connection.arrived(parsed.packet());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        done = true;
        refusals.close(context.channel(), GatewayReason.BROKEN_CONNECTION);
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in, FirstPacketParsing.Fault fault) {
        done = true;
        String about = fault == FirstPacketParsing.Fault.NOT_RDP && isProxyHeader(in)
                ? "it begins with a PROXY protocol header, which is accepted from clients.balancers only"
                : "";
        in.skipBytes(in.readableBytes());
        refusals.close(context.channel(), new Direction.Away(fault, about));
    }

    private static boolean isProxyHeader(ByteBuf in) {
        return in.readableBytes() >= Integer.BYTES
                && (in.getInt(in.readerIndex()) == PROXY_1 || in.getInt(in.readerIndex()) == PROXY_2);
    }

    private void late(ChannelHandlerContext context) {
        if (!done && context.channel().isOpen()) {
            done = true;
            refusals.close(context.channel(), GatewayReason.FIRST_PACKET_LATE);
        }
    }
}
