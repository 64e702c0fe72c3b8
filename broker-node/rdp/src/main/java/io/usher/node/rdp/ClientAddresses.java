package io.usher.node.rdp;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;

/** Text forms of a client's IP address. */
public final class ClientAddresses {
    private static final int IPV6_NETWORK_BYTES = 8;

    private ClientAddresses() {}

    /** Returns the address without its zone, which names an interface of this machine in link-local addresses. */
    public static String text(InetAddress client) {
        String address = client.getHostAddress();
        int percent = address.indexOf('%');
        return percent < 0 ? address : address.substring(0, percent);
    }

    /** Returns the part of an address that counts as one machine. One IPv6 machine may use a whole /64 network. */
    public static String network(InetAddress client) {
        byte[] address = client.getAddress();
        return HexFormat.of()
                .formatHex(client instanceof Inet6Address ? Arrays.copyOf(address, IPV6_NETWORK_BYTES) : address);
    }
}
