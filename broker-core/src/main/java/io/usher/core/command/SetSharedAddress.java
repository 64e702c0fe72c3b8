package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.gateway.SharedAddress;

/**
 * Sets the address that the gateways share.
 *
 * @param host empty to remove the address
 * @param routerId the VRRP router id of a virtual IP; 0 for a load balancer
 * @param unicast see {@link SharedAddress#unicast}
 */
public record SetSharedAddress(
        String host, int routerId, @AddedLater(level = 6) boolean unicast) implements Command {
    public SetSharedAddress {
        SharedAddress.requireValid(host, routerId);
    }
}
