package io.usher.node.rdp;

import io.usher.core.model.AddressRange;
import java.net.InetAddress;
import java.util.List;

/**
 * Which clients a listener accepts, before it knows where they want to go.
 *
 * @param withoutTls whether clients that offer no TLS are accepted: they send password and picture under the old
 *     encryption of RDP, which protects neither
 * @param balancers addresses of load balancers that name their client with the PROXY protocol; the header is required
 *     from them, and accepted from no other address
 */
public record AcceptedClients(boolean withoutTls, List<AddressRange> balancers) {
    /** Accepts clients that offer TLS and connect directly. */
    public static final AcceptedClients DEFAULT = new AcceptedClients(false, List.of());

    public AcceptedClients {
        balancers = List.copyOf(balancers);
    }

    boolean isBalancer(InetAddress address) {
        return balancers.stream().anyMatch(range -> range.contains(address.getHostAddress()));
    }
}
