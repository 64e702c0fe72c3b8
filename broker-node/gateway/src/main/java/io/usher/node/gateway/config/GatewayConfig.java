package io.usher.node.gateway.config;

import io.usher.core.model.AddressRange;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.tls.TrustSource;
import java.util.List;
import java.util.Optional;

/**
 * A gateway's validated configuration.
 *
 * @param ports where RDP clients connect, and the resource that each port serves
 * @param portal the web portal; empty for none
 * @param name name of the gateway
 * @param brokers brokers of the site
 * @param site id of the site; empty for the only one that the brokers serve
 * @param tls how it authenticates to brokers; without it they are on loopback
 * @param clients which clients it accepts
 * @param users how it treats the user names that clients send
 * @param agentless where it proxies agentless hosts; empty if it does not
 * @param monitoring loopback address for metrics and health checks; empty for none
 * @param logLevel how much is logged
 */
public record GatewayConfig(
        List<PublishedPort> ports,
        Optional<PortalConfig> portal,
        String name,
        List<Address> brokers,
        Optional<String> site,
        Optional<ClientTls> tls,
        Clients clients,
        Users users,
        Optional<Agentless> agentless,
        Optional<Address> monitoring,
        LogThreshold logLevel) {
    public GatewayConfig {
        ports = List.copyOf(ports);
        brokers = List.copyOf(brokers);
    }

    /**
     * Which clients a gateway accepts.
     *
     * @param withoutTls whether it accepts clients without TLS, too
     * @param balancers load balancers that send the client's address with the PROXY protocol
     */
    public record Clients(boolean withoutTls, List<AddressRange> balancers) {
        public Clients {
            balancers = List.copyOf(balancers);
        }
    }

    /**
     * Where users of agentless hosts connect.
     *
     * @param listen where the gateway listens
     * @param advertise where clients and other gateways reach it
     * @param agentCheckPort where hosts report their load; empty if they are not asked
     * @param ca the CAs that issue certificates to the hosts
     * @param exporter where hosts report their sessions and load; empty if none does
     */
    public record Agentless(
            Address listen,
            Address advertise,
            Optional<Integer> agentCheckPort,
            Optional<TrustSource> ca,
            Optional<ExporterConfig> exporter) {}

    /**
     * How a gateway treats the user names that clients send.
     *
     * @param keepDomain whether a domain is part of them
     * @param perAddress maximum number of user names in use per client address
     */
    public record Users(boolean keepDomain, int perAddress) {}
}
