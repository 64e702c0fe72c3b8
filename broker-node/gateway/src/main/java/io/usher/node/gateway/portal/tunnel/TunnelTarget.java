package io.usher.node.gateway.portal.tunnel;

import io.usher.node.config.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The host that a tunnel leads to.
 *
 * @param session for the log
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param ticket replaces the routing token in the client's first RDP packet
 * @param fallback reports that the host has failed before its first response, and returns the next target, if any
 */
public record TunnelTarget(
        String session,
        List<Address> addresses,
        String ticket,
        Function<Throwable, CompletionStage<Optional<TunnelTarget>>> fallback) {
    public TunnelTarget {
        addresses = List.copyOf(addresses);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
