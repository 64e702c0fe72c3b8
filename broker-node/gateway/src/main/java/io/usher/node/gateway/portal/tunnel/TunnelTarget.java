package io.usher.node.gateway.portal.tunnel;

import io.usher.node.config.Address;
import java.util.List;

/**
 * The host that a tunnel leads to.
 *
 * @param session for the log
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param ticket replaces the routing token in the client's first RDP packet
 */
public record TunnelTarget(String session, List<Address> addresses, String ticket) {
    public TunnelTarget {
        addresses = List.copyOf(addresses);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
