package io.usher.node.command.setup;

import com.google.common.net.HostAndPort;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.PortalFiles;
import io.usher.proto.v1.SharedAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Whether and where a command sets up a portal. */
final class PortalSetup {
    private static final int HTTPS_PORT = 443;

    @Option(names = "--no-portal", description = "Do not set up the web portal.")
    private boolean isUnwanted;

    @Option(
            names = "--portal-listen",
            paramLabel = "HOST:PORT",
            converter = ListenConverter.class,
            description = "Address of the portal. Default: 0.0.0.0:443.")
    private Address listen = new Address("0.0.0.0", HTTPS_PORT);

    @Option(
            names = "--name",
            paramLabel = "HOST",
            converter = HostConverter.class,
            description = "An additional name for the portal's certificate, such as one that several gateways"
                    + " share. Can be repeated.")
    private List<String> sharedNames = new ArrayList<>();

    private Optional<Portal> planned = Optional.empty();
    private Optional<String> obstacle = Optional.empty();

    /** @param names for its certificate; people are told the first */
    record Portal(Address listen, List<String> names) {
        Portal {
            names = List.copyOf(names);
        }

        String url() {
            HostAndPort host = HostAndPort.fromHost(names.get(0));
            return "https://" + (listen.port() == HTTPS_PORT ? host : host.withDefaultPort(listen.port())) + "/";
        }

        Portal at(SharedAddress shared) {
            return new Portal(
                    listen, List.of(shared.hasVirtualIp() ? shared.getVirtualIp() : shared.getLoadBalancer()));
        }

        Optional<String> missing() {
            return StartService.notListening(listen);
        }
    }

    /**
     * Returns the portal to set up; empty if none is wanted or its port is taken.
     *
     * @param address where others reach this machine; asked only for a portal
     */
    Optional<Portal> plan(SetupCommand command, String id, Supplier<String> address) {
        if (isUnwanted) {
            return Optional.empty();
        }
        boolean isOwn = PresentConfiguration.ofGateway(command.folders())
                .flatMap(GatewayConfig::portal)
                .filter(present -> present.listen().port() == listen.port())
                .isPresent();
        obstacle = isOwn || command.isDryRun() ? Optional.empty() : whyNotFree();
        if (obstacle.isEmpty()) {
            Stream<String> own = Stream.of(listen.isWildcard() ? address.get() : listen.host(), id);
            planned = Optional.of(new Portal(
                    listen,
                    Stream.concat(sharedNames.stream(), own.filter(OptionTypes::isHost))
                            .distinct()
                            .toList()));
        }
        return planned;
    }

    /**
     * Returns the steps to a gateway on a broker's machine. It leaves the port of RDP free, since this machine may
     * become a host, too.
     *
     * @param brokers for the gateway to call, beginning with the broker of this machine
     */
    List<SetupStep> besideBroker(SetupCommand command, String id, List<Address> brokers) {
        Optional<Portal> wanted = plan(command, id, brokers.get(0)::host);
        if (wanted.isEmpty()) {
            return List.of();
        }
        MachineFolders folders = command.folders();
        String text = new ServiceText(folders).gateway(id, Optional.empty(), wanted, brokers);
        return List.of(
                new OwnGatewayCertificate(
                        folders, id, command.surroundings().clock().instant()),
                new WrittenConfiguration(folders.configuration(Service.GATEWAY), command.name(), text),
                new StartService(
                        new MachineService(Service.GATEWAY, folders, command.programs()),
                        "browsers can connect",
                        wanted.get()::missing));
    }

    /** Returns the options that 'broker join' needs for the same kind of portal, each behind a blank. */
    String sharedOptions() {
        return isUnwanted
                ? " --no-portal"
                : sharedNames.stream().map(name -> " --name " + name).collect(Collectors.joining());
    }

    private Optional<String> whyNotFree() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(listen.host(), listen.port()));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("this machine cannot listen on " + listen + " (" + e.getMessage() + ")");
        }
    }

    /** Why the wanted portal is not in the plan. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Says where the portal is, or why there is none. Returns its address, if there is one. */
    Optional<String> report(PrintWriter out, MachineFolders folders, Optional<SharedAddress> shared) {
        obstacle.ifPresent(why -> {
            out.println();
            out.println("The portal was not set up: " + why + ".");
            out.println("To get one, free the port or choose another with --portal-listen, and run the command again.");
        });
        Path keys = folders.certificates(Service.GATEWAY);
        Path authority =
                shared.isPresent() ? new PortalFiles(keys).sharedAuthority() : new TlsDirectory(keys).portalAuthority();
        Optional<Portal> shown =
                shared.isPresent() && sharedNames.isEmpty() ? planned.map(own -> own.at(shared.get())) : planned;
        shown.ifPresent(portal -> {
            out.println();
            out.println("Browsers warn about the portal's certificate until they trust " + authority + ".");
            out.println("Users sign in and open their desktops at:");
            out.println("  " + portal.url());
        });
        return shown.map(Portal::url);
    }

    /** Reads the address to listen on. */
    static final class ListenConverter implements ITypeConverter<Address> {
        @Override
        public Address convert(String value) {
            try {
                return OptionTypes.address(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("expected host:port, such as 0.0.0.0:8443, found '" + value + "'");
            }
        }
    }

    /** Reads a name for a certificate. */
    static final class HostConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (!OptionTypes.isHost(value)) {
                throw new TypeConversionException("expected " + OptionTypes.HOST_FORM + ", found '" + value + "'");
            }
            return value;
        }
    }
}
