package io.usher.node.gateway.site;

import io.usher.node.config.Address;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.config.PublishedPort;
import io.usher.node.wire.LocalAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a gateway opens a port that the site has chosen, and where the other gateways reach it. */
record OwnEndpoint(Address listen, Address advertise) {

    /** Prefers the address that faces the brokers, since that of a portal may be public or shared. Blocks. */
    static OwnEndpoint of(GatewayConfig config, int port) throws IOException {
        for (Address broker : config.brokers()) {
            Optional<InetAddress> source = broker.isLoopback() ? Optional.empty() : LocalAddress.towards(broker.host());
            if (source.isPresent()) {
                // Debian maps a machine's own name to loopback, but others reach the machine by that name.
                return source.get().isLoopbackAddress()
                        ? new OwnEndpoint(new Address("0.0.0.0", port), new Address(broker.host(), port))
                        : at(new LocalAddress("", source.get()).text(), port);
            }
        }
        if (config.brokers().stream().noneMatch(Address::isLoopback)) {
            throw new IOException("cannot find this machine's address, because it has no route to its brokers");
        }
        Stream<String> configured = Stream.concat(
                        config.portal().map(PortalConfig::listen).stream(),
                        config.ports().stream().map(PublishedPort::listen))
                .filter(address -> !address.isWildcard())
                .map(Address::host);
        Stream<String> detected = LocalAddress.all().stream()
                .sorted(Comparator.comparing(own -> !(own.address() instanceof Inet4Address)))
                .map(LocalAddress::text);
        return at(Stream.concat(configured, detected).findFirst().orElse("127.0.0.1"), port);
    }

    private static OwnEndpoint at(String host, int port) {
        return new OwnEndpoint(new Address(host, port), new Address(host, port));
    }
}
