package io.usher.node.rdp;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;

/** The address of a client: the peer of its connection, or the address that a load balancer there has named. */
final class ClientOrigin {
    private static final AttributeKey<InetSocketAddress> NAMED = AttributeKey.valueOf(ClientOrigin.class, "NAMED");

    private ClientOrigin() {}

    static void set(Channel client, InetSocketAddress named) {
        client.attr(NAMED).set(named);
    }

    static InetSocketAddress of(Channel client) {
        InetSocketAddress named = client.attr(NAMED).get();
        return named != null ? named : (InetSocketAddress) client.remoteAddress();
    }
}
