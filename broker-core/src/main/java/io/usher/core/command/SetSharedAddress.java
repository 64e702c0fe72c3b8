package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.gateway.SharedAddress;

/**
 * Sets the address that the gateways share.
 *
 * @param host empty to remove the address
 * @param routerId the VRRP router id of a virtual IP; 0 for a load balancer
 */
public record SetSharedAddress(String host, int routerId) implements Command {
    public SetSharedAddress {
        SharedAddress.requireValid(host, routerId);
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SHARED_ADDRESS;
    }
}
