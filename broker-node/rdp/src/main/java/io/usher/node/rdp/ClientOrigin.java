package io.usher.node.rdp;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** The address of a client: the peer of its connection, or the address that a load balancer there has named. */
final class ClientOrigin {
    private static final AttributeKey<InetSocketAddress> NAMED = AttributeKey.valueOf(ClientOrigin.class, "NAMED");
    private static final AttributeKey<InetAddress> DESTINATION =
            AttributeKey.valueOf(ClientOrigin.class, "DESTINATION");

    private ClientOrigin() {}

    /** Returns the address that the client connected to: a local one, or that of the load balancer. */
    static InetAddress destination(Channel client) {
        InetAddress named = client.attr(DESTINATION).get();
        return named != null ? named : ((InetSocketAddress) client.localAddress()).getAddress();
    }

    static void set(Channel client, InetSocketAddress named, InetAddress destination) {
        client.attr(DESTINATION).set(destination);
        client.attr(NAMED).set(named);
    }

    static InetSocketAddress of(Channel client) {
        InetSocketAddress named = client.attr(NAMED).get();
        return named != null ? named : (InetSocketAddress) client.remoteAddress();
    }
}
