package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Closes the connections of tunnels. */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class Channels {
    private static final int LINGER_SECONDS = 10;

    private Channels() {}

    /** Closes a connection when its peer has taken what was written, or has had time enough for that. */
    static void closeAfterFlush(ChannelHandlerContext context) {
        if (context.channel().isOpen()) {
            Future<?> limit = context.executor().schedule(() -> context.close(), LINGER_SECONDS, TimeUnit.SECONDS);
            context.channel().closeFuture().addListener(closed -> limit.cancel(false));
            context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> context.close());
        }
    }
}
