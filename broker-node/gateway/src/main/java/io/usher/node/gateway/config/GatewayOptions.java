package io.usher.node.gateway.config;

import io.usher.core.model.AddressRange;
import io.usher.node.config.Address;
import io.usher.node.config.option.ClientTlsOptions;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.section.AgentlessSection;
import io.usher.node.siteconfig.section.ExporterSection;
import io.usher.node.telemetry.LogThreshold;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The options of {@code usher gateway}, each declared once. */
final class GatewayOptions {
    static final Option<List<PublishedPort>> PORTS = Option.suggested(
            "ports",
            new ListType<>(OptionTypes.parsed(
                    "HOST:PORT=RESOURCE", "host:port=resource, such as 0.0.0.0:3389=office", PublishedPort::parse)),
            "['0.0.0.0:3389=office']",
            "Listen addresses for RDP clients, each with the published resource that it serves. An RDP",
            "client cannot select a desktop, so each resource needs its own port or address.",
            "Required unless portal.listen is set.");
    static final Option<String> NAME = Option.withDefault(
            "gateway.name",
            OptionTypes.IDENTIFIER_TEXT,
            "gateway",
            "Name of this gateway. Filtering rules can match it (gateway=NAME), and session lists",
            "show it.");

    static final Option<List<Address>> BROKERS = Option.withDefault(
            "brokers",
            new ListType<>(OptionTypes.ADDRESS),
            List.of(new Address("127.0.0.1", 7400)),
            "Addresses of the site's brokers. If one fails, the gateway tries the next. With",
            "tls.directory it learns and saves the other brokers; otherwise, list all of them.");
    static final Option<String> SITE = Option.optional(
            "site", OptionTypes.IDENTIFIER_TEXT, "branch", "Site ID. Required if the brokers serve several sites.");
    static final ClientTlsOptions TLS = ClientTlsOptions.of(
            "gateway",
            "Certificate chain of this gateway (PEM). The certificate needs the 'gateway' role.",
            "TLS is required unless the brokers are on loopback.");

    static final Option<Boolean> CLIENTS_WITHOUT_TLS = Option.withDefault(
            "clients.allow-without-tls",
            OptionTypes.BOOLEAN,
            false,
            "Whether to accept RDP clients without TLS. Their passwords and screens are then protected",
            "only by legacy RDP encryption, which an attacker on the network can break. The agents must",
            "also set door.allow-without-tls.");
    static final Option<List<AddressRange>> CLIENTS_BALANCERS = Option.withDefault(
            "clients.balancers",
            new ListType<>(OptionTypes.NETWORK),
            List.of(),
            "Addresses or networks of load balancers that send the PROXY protocol, version 1 or 2,",
            "such as ['10.0.0.5', '10.1.0.0/24']. The gateway takes the client's address from",
            "them, so list trusted load balancers only. Connections from these addresses without the",
            "PROXY protocol are refused.");

    static final Option<Boolean> KEEP_DOMAIN = Option.withDefault(
            "users.keep-domain",
            OptionTypes.BOOLEAN,
            false,
            "Whether to keep the domain in user names. If false, CORP\\alice and alice@corp.example",
            "both become alice. Set it if user names on the session hosts include the domain.");
    static final Option<Long> USERS_PER_ADDRESS = Option.withDefault(
            "users.per-address",
            OptionTypes.number(1, 100_000),
            100L,
            "Maximum number of user names in use at a time per client address and port. The gateway",
            "cannot verify names, and each name holds a seat for a while. Raise the limit if more",
            "users share one router or load balancer.");

    static final Option<Address> HOSTS_LISTEN = Option.optional(
            "agentless-hosts.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:3391",
            "Listen address for connections to agentless hosts (see 'usher host add'). If set, this",
            "gateway proxies every agentless host that no other gateway proxies.");
    static final Option<Address> HOSTS_ADVERTISE = Option.optional(
            "agentless-hosts.advertise",
            OptionTypes.ADDRESS,
            "gateway1.example:3391",
            "Address at which clients and other gateways reach agentless-hosts.listen, if it differs.");

    static final Option<Long> HOSTS_AGENT_CHECK_PORT = AgentlessSection.CHECK_PORT.option();

    static final Option<Path> HOSTS_CA = Option.optional(
            "agentless-hosts.ca",
            OptionTypes.FILE,
            "/etc/usher/corp-ca.crt",
            "CA certificates (PEM). A new certificate that one of them has issued for the name of an",
            "agentless host needs no 'usher host trust'. Counts only on a gateway with the role portal.");

    static final Option<List<String>> EXPORTER_POOLS = ExporterSection.POOLS.option();
    static final Option<Long> EXPORTER_PORT = ExporterSection.PORT.option();
    static final Option<Path> EXPORTER_CA = Option.optional(
            "windows-exporter.ca",
            OptionTypes.FILE,
            "/etc/usher/corp-ca.crt",
            "CA certificates (PEM) that verify windows_exporter. Required with windows-exporter.pools.");
    static final Option<String> EXPORTER_USER = ExporterSection.USER.option();
    static final Option<Path> EXPORTER_PASSWORD = Option.optional(
            "windows-exporter.password-file",
            OptionTypes.FILE,
            "/etc/usher/exporter.password",
            "File with the password of that user. It is read at each request.");

    static final Option<Address> MONITORING_LISTEN = Option.optional(
            "monitoring.listen",
            OptionTypes.ADDRESS,
            "127.0.0.1:7481",
            "Listen address for Prometheus metrics (/metrics) and health checks (/livez and /readyz).",
            "It must be a loopback address, because requests are not authenticated.");

    static final Option<LogThreshold> LOG_LEVEL = Option.withDefault(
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
                            HOSTS_AGENT_CHECK_PORT,
                            HOSTS_CA,
                            EXPORTER_POOLS,
                            EXPORTER_PORT,
                            EXPORTER_CA,
                            EXPORTER_USER,
                            EXPORTER_PASSWORD,
                            MONITORING_LISTEN,
                            LOG_LEVEL))
            .flatMap(List::stream)
            .toList();

    private GatewayOptions() {}
}
