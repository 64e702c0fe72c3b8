package io.usher.node.gateway.portal.tunnel;

import java.time.Duration;

/**
 * The limits of a gateway's tunnels.
 *
 * @param pending tunnels whose token has not been accepted yet
 * @param pendingPerAddress those of one client address
 * @param burst those beyond that, of all addresses together
 * @param toPresentToken from the HTTP request
 * @param toConnect from the HTTP request to the client's first RDP packet
 * @param keepAlive interval between keep-alive packets; the sign-in is checked twice as often
 */
public record TunnelLimits(
        int pending,
        int pendingPerAddress,
        int burst,
        Duration toPresentToken,
        Duration toConnect,
        Duration keepAlive) {

    /** Keep-alives come well within the idle timeout of common proxies, which is a minute. */
    public static final TunnelLimits DEFAULT =
            new TunnelLimits(2048, 32, 1024, Duration.ofSeconds(30), Duration.ofSeconds(45), Duration.ofSeconds(20));
}
