package io.usher.node.gateway.portal.tunnel;

import io.usher.node.config.Address;
import io.usher.proto.v1.Transfer;
import java.util.List;
import java.util.Set;

/**
 * The host that a tunnel leads to.
 *
 * @param session for the log
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param blocked what the client is told not to redirect
 * @param ticket replaces the routing token in the client's first RDP packet
 */
public record TunnelTarget(String session, List<Address> addresses, Set<Transfer> blocked, String ticket) {
    public TunnelTarget {
        addresses = List.copyOf(addresses);
        blocked = Set.copyOf(blocked);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
