package io.usher.core.model.gateway;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.Range;

/**
 * The address at which users reach any gateway of the site.
 *
 * @param host an IP address, or the DNS name of a load balancer
 * @param routerId the VRRP router id of a virtual IP; 0 for a load balancer
 * @param createdMillis when the host was set. Not a log time, which can be corrected: the CA that browsers trust is
 *     derived from it
 * @param unicast whether VRRP goes only to the site's gateways. By multicast it also reaches other groups
 */
public record SharedAddress(
        String host,
        int routerId,
        long createdMillis,
        @AddedLater(level = 6) boolean unicast) {
    public static final int MAX_ROUTER_ID = 255;
    private static final int MAX_HOST = 253;

    public SharedAddress {
        requireValid(host, routerId);
    }

    /** Throws if a value is out of bounds. */
    public static void requireValid(String host, int routerId) {
        Identifier.requireText("address", host, MAX_HOST);
        Range.require("router id", routerId, 0, MAX_ROUTER_ID);
    }

    /** Whether the gateways move the address between them. */
    public boolean isVirtualIp() {
        return routerId != 0;
    }
}
