package io.usher.core.model.gateway;

import io.usher.core.model.AddressRange;
import io.usher.core.model.Range;
import java.time.Duration;
import java.util.List;

/**
 * What a gateway reports about the virtual IP.
 *
 * @param subnets those in which it could hold one
 * @param held for how long it has been the holder
 */
public record VirtualIpStatus(VirtualIpState state, List<AddressRange> subnets, Duration held) {
    public VirtualIpStatus {
        Range.require("number of subnets", subnets.size(), 0, GatewayProfile.MAX_ADDRESSES);
        Range.require("time as the holder", held, Duration.ZERO, Duration.ofDays(36_500));
        subnets = List.copyOf(subnets);
    }
}
