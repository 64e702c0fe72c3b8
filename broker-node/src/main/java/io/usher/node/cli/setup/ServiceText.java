package io.usher.node.cli.setup;

import io.usher.node.cli.setup.MachineFolders.Service;
import io.usher.node.cli.setup.PortalSetup.Portal;
import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.OptionTypes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Configurations as an administrator would write them: only what differs from the defaults, each part explained. */
record ServiceText(MachineFolders folders) {
    /** Where clients expect a desktop. */
    static final int RDP_PORT = 3389;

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
                  listen: %s
                  # Root needs no certificate for commands on this machine.
                  socket: %s
                """.formatted(
                        site, id, path(folders.storage()), OptionTypes.ADDRESS.write(api), path(folders.brokerSocket()))
                + joined.map(other -> "\n# Without effect once this broker belongs to the site.\njoin: "
                                + OptionTypes.ADDRESS.write(other) + "\n")
                        .orElse("")
                + certificates(Service.BROKER);
    }

    /**
     * An agent with the port for its clients, and xrdp behind it.
     *
     * @param host id of the host
     * @param endpoint where clients reach it
     */
    String agent(String host, String pool, Address endpoint, List<Address> brokers) {
        return """
                # 'usher config sample agent' explains all options. Restart usher-agent.service after a change.
                host:
                  id: %s
                  pool: %s
                  endpoint: %s
                  reboot-command: [systemctl, reboot]

                # Clients arrive here. The agent passes those with a ticket on to xrdp at 127.0.0.1:3390.
                door:
                  listen: 0.0.0.0:%d
                """.formatted(host, pool, OptionTypes.ADDRESS.write(endpoint), endpoint.port())
                + brokers(brokers)
                + certificates(Service.AGENT);
    }

    /**
     * A gateway.
     *
     * @param resource id of the desktop that RDP clients get
     * @param hasRdpPort whether it listens where RDP clients expect a desktop
     */
    String gateway(String name, String resource, boolean hasRdpPort, Optional<Portal> portal, List<Address> brokers) {
        String port = """
                # Clients that connect to this port get the published desktop '%s'. Each further one needs its own port.
                ports: ['0.0.0.0:%d=%s']
                """.formatted(resource, RDP_PORT, resource);
        return "# 'usher config sample gateway' explains all options. Restart usher-gateway.service after a change.\n"
                + (hasRdpPort ? port : "")
                + "gateway:\n  name: " + name + "\n"
                + portal.map(wanted -> portal(wanted, resource)).orElse("")
                + brokers(brokers)
                + certificates(Service.GATEWAY);
    }

    private static String portal(Portal portal, String resource) {
        return """

                # Browsers arrive here. Without a section 'sign-in', people use their accounts on the hosts.
                portal:
                  listen: %s
                  # The gateway makes and renews a certificate for these names.
                  names: %s
                  # RDP clients that connect to the same port get this desktop.
                  resource: %s
                """.formatted(
                        OptionTypes.ADDRESS.write(portal.listen()),
                        new ListType<>(OptionTypes.HOST).write(portal.names()),
                        resource);
    }

    private static String brokers(List<Address> brokers) {
        return brokers.stream()
                .map(broker -> "  - " + OptionTypes.ADDRESS.write(broker) + "\n")
                .collect(Collectors.joining("", "\nbrokers:\n", ""));
    }

    private String certificates(Service service) {
        return "\n# Keys and certificates, which the service renews by itself.\ntls:\n  directory: "
                + path(folders.certificates(service)) + "\n";
    }

    private static String path(Path path) {
        return OptionTypes.DIRECTORY.write(path);
    }
}
