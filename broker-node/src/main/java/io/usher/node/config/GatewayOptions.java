package io.usher.node.config;

import io.usher.core.model.AddressRange;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.telemetry.LogThreshold;
import java.util.List;
import java.util.stream.Stream;

/** The options of {@code usher gateway}, each declared once. */
final class GatewayOptions {
    static final Option<List<PublishedPort>> PORTS = Option.suggested(
            "ports",
            new ListType<>(OptionTypes.PUBLISHED_PORT),
            "['0.0.0.0:3389=office']",
            "Addresses that accept RDP clients, each with the published resource that it serves. An RDP",
            "client cannot name a desktop, so each resource needs a port or an address of its own.",
            "Required without a portal.");
    static final Option<String> NAME = Option.usually(
            "gateway.name",
            OptionTypes.IDENTIFIER_TEXT,
            "gateway",
            "Name of this gateway. Filtering rules can match it (gateway=NAME), and session lists",
            "show it.");

    static final Option<List<Address>> BROKERS = Option.usually(
            "brokers",
            new ListType<>(OptionTypes.ADDRESS),
            List.of(new Address("127.0.0.1", 7400)),
            "Brokers of the site. If one does not serve a call, the gateway asks the next; list all.");
    static final Option<String> SITE = Option.optional(
            "site",
            OptionTypes.IDENTIFIER_TEXT,
            "branch",
            "Id of the site. Required if the brokers serve several sites.");
    static final ClientTlsOptions TLS = ClientTlsOptions.of(
            "gateway",
            "Certificate chain of this gateway, PEM; the certificate needs the role 'gateway'.",
            "Brokers beyond loopback require TLS.");

    static final Option<Boolean> CLIENTS_WITHOUT_TLS = Option.usually(
            "clients.allow-without-tls",
            OptionTypes.BOOLEAN,
            false,
            "Whether clients without TLS are accepted, too. Only the old encryption of RDP protects",
            "their passwords and screens, and it can be broken in transit. The agents of the hosts",
            "then need door.allow-without-tls.");
    static final Option<List<AddressRange>> CLIENTS_BALANCERS = Option.usually(
            "clients.balancers",
            new ListType<>(OptionTypes.NETWORK),
            List.of(),
            "Addresses or networks of load balancers that send the PROXY protocol, version 1 or 2,",
            "such as ['10.0.0.5', '10.1.0.0/24']. The gateway takes the client's address from",
            "them, so list trusted load balancers only. Connections from these addresses without the",
            "PROXY protocol are refused.");

    static final Option<Boolean> KEEP_DOMAIN = Option.usually(
            "users.keep-domain",
            OptionTypes.BOOLEAN,
            false,
            "Whether a domain is part of a user's name. Without it CORP\\alice and alice@corp.example",
            "are alice. Set it if user names on the session hosts include the domain.");
    static final Option<Long> USERS_PER_ADDRESS = Option.usually(
            "users.per-address",
            OptionTypes.number(1, 100_000),
            100L,
            "Maximum number of users that one client address can name at a time on a port. The gateway",
            "cannot verify names, and each name holds a seat for a while. Raise the limit if more",
            "people share one router or load balancer.");

    static final Option<Address> HOSTS_LISTEN = Option.optional(
            "agentless-hosts.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:3391",
            "Address at which users of hosts without an agent arrive. This gateway then speaks for such",
            "hosts, which 'usher host add' adds, unless another gateway does.");
    static final Option<Address> HOSTS_ADVERTISE = Option.optional(
            "agentless-hosts.advertise",
            OptionTypes.ADDRESS,
            "gateway1.example:3391",
            "Address at which clients and other gateways reach agentless-hosts.listen, if it differs.");

    static final Option<Address> MONITORING_LISTEN = Option.optional(
            "monitoring.listen",
            OptionTypes.ADDRESS,
            "127.0.0.1:7481",
            "Address for metrics in the format of Prometheus (/metrics) and for health checks (/livez",
            "and /readyz). It must be on loopback, since callers are not asked who they are.");

    static final Option<LogThreshold> LOG_LEVEL = Option.usually(
            "log.level",
            OptionTypes.LOG_LEVEL,
            LogThreshold.INFO,
            "Log level: off, error, warn, info, debug or trace. The log goes to standard error.");

    static final List<Option<?>> ALL = Stream.of(
                    List.<Option<?>>of(PORTS),
                    PortalOptions.ALL,
                    List.<Option<?>>of(
                            NAME,
                            BROKERS,
                            SITE,
                            TLS.directory(),
                            TLS.certificate(),
                            TLS.key(),
                            TLS.authorities(),
                            CLIENTS_WITHOUT_TLS,
                            CLIENTS_BALANCERS,
                            KEEP_DOMAIN,
                            USERS_PER_ADDRESS,
                            HOSTS_LISTEN,
                            HOSTS_ADVERTISE,
                            MONITORING_LISTEN,
                            LOG_LEVEL))
            .flatMap(List::stream)
            .toList();

    private GatewayOptions() {}
}
