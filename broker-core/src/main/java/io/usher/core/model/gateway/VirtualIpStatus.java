package io.usher.core.model.gateway;

import io.usher.core.model.AddedLater;
import io.usher.core.model.AddressRange;
import io.usher.core.model.Range;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a gateway reports about the virtual IP.
 *
 * @param subnets those in which it could hold one
 * @param held for how long it has been the holder
 * @param addresses its own in those subnets; empty if it cannot use unicast
 */
public record VirtualIpStatus(
        VirtualIpState state,
        List<AddressRange> subnets,
        Duration held,
        @AddedLater(level = 6) List<AddressRange> addresses) {
    public VirtualIpStatus {
        Range.require("number of subnets", subnets.size(), 0, GatewayProfile.MAX_ADDRESSES);
        Range.require("time as the holder", held, Duration.ZERO, Duration.ofDays(36_500));
        Range.require("number of addresses", addresses.size(), 0, GatewayProfile.MAX_ADDRESSES);
        subnets = List.copyOf(subnets);
        addresses = List.copyOf(addresses);
    }

    /** The subnet in which it could hold a virtual IP. */
    public Optional<AddressRange> subnetOf(String virtualIp) {
        return subnets.stream().filter(subnet -> subnet.contains(virtualIp)).findFirst();
    }

    /** Its own address in the subnet of a virtual IP. */
    public Optional<String> addressBeside(String virtualIp) {
        return subnetOf(virtualIp)
                .flatMap(subnet -> addresses.stream()
                        .map(AddressRange::value)
                        .filter(subnet::contains)
                        .findFirst());
    }
}
