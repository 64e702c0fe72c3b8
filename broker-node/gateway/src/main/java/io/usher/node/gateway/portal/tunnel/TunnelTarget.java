package io.usher.node.gateway.portal.tunnel;

import io.usher.node.config.Address;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The host that a tunnel leads to.
 *
 * @param session for the log
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param ticket replaces the routing token in the client's first RDP packet
 * @param fallback reports that the host has failed before its first response, and returns the next target, if any
 * @param mayStay false once the tunnel has to close because its sign-in has ended
 */
public record TunnelTarget(
        String session,
        List<Address> addresses,
        String ticket,
        Function<Throwable, CompletionStage<Optional<TunnelTarget>>> fallback,
        Supplier<Future<Boolean>> mayStay) {
    public TunnelTarget {
        addresses = List.copyOf(addresses);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
