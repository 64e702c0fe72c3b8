package io.usher.node.rdp;

import io.netty.buffer.ByteBufUtil;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Probes a session host: it has to answer a first packet. An accepted connection proves nothing, since the kernel
 * accepts connections to a process that hangs.
 */
public final class HostProbe {
    /** Offers TLS, with or without a logon before the desktop: every host accepts one of the two. */
    private static final byte[] NEGOTIATION = {1, 0, 8, 0, 3, 0, 0, 0};

    private static final TcpQuery QUERY = new TcpQuery(
            ByteBufUtil.getBytes(new FirstPacket(0, new Routing.None(), NEGOTIATION).routed(Optional.empty())),
            1,
            answer -> answer.length > 0);

    private HostProbe() {}

    /**
     * Returns whether the host answers at one of its addresses.
     *
     * @param timeout how long it may take
     */
    public static CompletableFuture<Boolean> of(InetSocketAddress sessionHost, Duration timeout) {
        return QUERY.send(sessionHost, timeout).thenApply(answer -> answer.length > 0);
    }
}
