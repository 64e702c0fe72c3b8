package io.usher.node.command.setup;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.PortalSetup.Portal;
import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.config.PublishedPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Configurations as an administrator would write them: only what differs from the defaults, each part explained. */
record ServiceText(MachineFolders folders) {
    /** Where clients expect a desktop. */
    static final int RDP_PORT = 3389;

    private static final String BROKERS = "\nbrokers:\n";

    /**
     * A broker.
     *
     * @param site id of its site
     * @param id its own
     * @param api where others reach it
     * @param joined a broker of the site that it joins; empty for the first one
     */
    String broker(String site, String id, Address api, Optional<Address> joined) {
        return """
                # 'usher config sample' explains all options. Restart usher-broker.service after a change.
                site:
                  id: %s
                broker:
                  id: %s
                storage:
                  directory: %s

                # Clients, agents and other brokers reach this broker here; other brokers also at the next two ports.
                api:
                  %s
                  # Root needs no certificate for commands on this machine.
                  socket: %s
                """.formatted(site, id, path(folders.storage()), listen(api), path(folders.brokerSocket()))
                + joined.map(other -> "\n# Without effect once this broker belongs to the site.\njoin: "
                                + OptionTypes.ADDRESS.write(other) + "\n")
                        .orElse("")
                + certificates(Service.BROKER);
    }

    private static String listen(Address api) {
        String address = OptionTypes.ADDRESS.write(api);
        return OwnAddress.isOwnLoopbackName(api.host())
                ? "# On this machine the name leads to loopback, so the broker listens at every address.\n"
                        + "  listen: 0.0.0.0:"
                        + api.port() + "\n  advertise: " + address
                : "listen: " + address;
    }

    /**
     * An agent with the port for its clients, and the desktops behind it.
     *
     * @param host id of the host
     * @param endpoint where clients reach it
     */
    String agent(String host, String pool, Address endpoint, List<Address> brokers, DesktopKind kind) {
        return """
                # 'usher config sample agent' explains all options. Restart usher-agent.service after a change.
                host:
                  id: %s
                  pool: %s
                  endpoint: %s
                  reboot-command: [systemctl, reboot]

                %sdoor:
                  listen: 0.0.0.0:%d
                """.formatted(host, pool, OptionTypes.ADDRESS.write(endpoint), kind.configuration(), endpoint.port())
                + brokers(brokers)
                + certificates(Service.AGENT);
    }

    /**
     * A gateway.
     *
     * @param resource id of the desktop that RDP clients get by user name; empty for no port for them
     */
    String gateway(String name, Optional<String> resource, Optional<Portal> portal, List<Address> brokers) {
        return "# 'usher config sample gateway' explains all options. Restart usher-gateway.service after a change.\n"
                + resource.map(ServiceText::rdpPort).orElse("")
                + "gateway:\n  name: " + name + "\n"
                + portal.map(wanted -> portal(wanted) + presentPortalResource()).orElse("")
                + brokers(brokers)
                + certificates(Service.GATEWAY);
    }

    private static String rdpPort(String resource) {
        return """
                # Clients that connect to this port get the published desktop '%s'. Each further one needs its own port.
                ports: ['0.0.0.0:%d=%s']
                """.formatted(resource, RDP_PORT, resource);
    }

    private static String portal(Portal portal) {
        return """

                # Browsers arrive here. Set how users sign in with 'usher site config', or in the console.
                portal:
                  listen: %s
                  # The gateway makes and renews a certificate for these names.
                  names: %s
                """.formatted(
                OptionTypes.ADDRESS.write(portal.listen()), new ListType<>(OptionTypes.HOST).write(portal.names()));
    }

    /** RDP by name bypasses the portal's sign-in, so it stays only where the present gateway.yaml has it. */
    private String presentPortalResource() {
        return PresentConfiguration.ofGateway(folders)
                .flatMap(GatewayConfig::portal)
                .flatMap(PortalConfig::resource)
                .map(id -> "  # RDP clients that connect to the same port get this desktop.\n  resource: " + id + "\n")
                .orElse("");
    }

    /** Repeating 'gateway join', as for a trusted certificate, must not cut off the RDP clients of a gateway. */
    Optional<String> presentRdpResource() {
        return PresentConfiguration.ofGateway(folders).stream()
                .flatMap(config -> config.ports().stream())
                .filter(port -> port.listen().port() == RDP_PORT)
                .map(PublishedPort::resource)
                .findFirst();
    }

    /** Adds an order to the text of a gateway with a portal, whose section is the last before the brokers. */
    static String withAcme(String gateway, AcmeSettings acme) {
        String section = "  # It also gets and renews a trusted certificate from this CA.\n  acme:\n"
                + "    directory: " + OptionTypes.NAME.write(acme.directory().toString()) + "\n"
                + "    names: " + new ListType<>(OptionTypes.HOST).write(acme.names()) + "\n"
                + acme.email()
                        .map(email -> "    email: " + OptionTypes.NAME.write(email) + "\n")
                        .orElse("")
                + acme.authorities().map(file -> "    ca: " + path(file) + "\n").orElse("");
        return gateway.replace(BROKERS, section + BROKERS);
    }

    private static String brokers(List<Address> brokers) {
        return brokers.stream()
                .map(broker -> "  - " + OptionTypes.ADDRESS.write(broker) + "\n")
                .collect(Collectors.joining("", BROKERS, ""));
    }

    private String certificates(Service service) {
        return "\n# Keys and certificates, which the service renews by itself.\ntls:\n  directory: "
                + path(folders.certificates(service)) + "\n";
    }

    private static String path(Path path) {
        return OptionTypes.DIRECTORY.write(path);
    }
}
