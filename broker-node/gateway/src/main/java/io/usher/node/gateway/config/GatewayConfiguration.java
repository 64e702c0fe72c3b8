package io.usher.node.gateway.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.Checks;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OwnCertificates;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.SettingsReader;
import io.usher.node.config.option.Sources;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.files.SecretFile;
import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The configuration of a gateway. Stateless. */
public final class GatewayConfiguration implements Configuration<GatewayConfig> {

    @Override
    public String command() {
        return "gateway";
    }

    @Override
    public List<Option<?>> options() {
        return GatewayOptions.ALL;
    }

    @Override
    public List<Loaded<GatewayConfig>> loadAll(List<Sources> sources) {
        ConfigErrors complaints = new ConfigErrors();
        if (sources.size() > 1) {
            complaints.add(
                    new ValueOrigin(ValueOrigin.Source.FLAG, "--config"),
                    "expected one file for a gateway, found " + sources.size() + "; one file can list several ports");
        }
        Settings settings = OwnCertificates.of(
                GatewayOptions.TLS, new SettingsReader(options(), sources.get(0), complaints).read());
        if (!complaints.isUnreadable()) {
            OwnCertificates.requireAlone(
                    settings, complaints, GatewayOptions.TLS.directory(), GatewayOptions.TLS.all());
            new Checks(settings, complaints).brokers(GatewayOptions.BROKERS, GatewayOptions.TLS.all());
            ports(settings, complaints);
            new PortalConfiguration(settings).check(complaints);
            settings.find(PortalOptions.LISTEN)
                    .ifPresent(listen -> ownPort(PortalOptions.LISTEN, listen, settings, complaints));
            agentless(settings, complaints);
            new Checks(settings, complaints).readable(GatewayOptions.HOSTS_CA);
            checkExporter(new Checks(settings, complaints));
            settings.find(GatewayOptions.MONITORING_LISTEN)
                    .ifPresent(listen -> monitoring(listen, settings, complaints));
        }
        complaints.throwIfAny(command());
        return List.of(new Loaded<>(config(settings), settings));
    }

    @Override
    public void checkMachine(Settings settings, MachineChecks machine) {
        machine.certificate(GatewayOptions.TLS.certificate(), GatewayOptions.TLS.key());
        machine.authorities(GatewayOptions.TLS.authorities());
        settings.find(GatewayOptions.PORTS)
                .orElse(List.of())
                .forEach(port -> machine.address(GatewayOptions.PORTS, port.listen()));
        machine.address(PortalOptions.LISTEN);
        machine.certificate(PortalOptions.CERTIFICATE, PortalOptions.KEY);
        List.of(
                        PortalOptions.DIRECTORY_CA,
                        PortalOptions.ISSUER_CA,
                        GatewayOptions.HOSTS_CA,
                        GatewayOptions.EXPORTER_CA)
                .forEach(machine::authorities);
        for (Option<Path> secret :
                List.of(PortalOptions.SEARCH_PASSWORD, PortalOptions.CLIENT_SECRET, GatewayOptions.EXPORTER_PASSWORD)) {
            settings.find(secret).ifPresent(file -> machine.usable(secret, () -> SecretFile.read(file)));
        }
    }

    @Override
    public List<String> doubts(Settings settings) {
        return Stream.concat(bypasses(settings).stream(), PortalDoubts.of(settings).stream())
                .toList();
    }

    /** A port for RDP clients trusts the name that they send, whatever the portal requires. */
    private static List<String> bypasses(Settings settings) {
        Optional<Option<?>> signIn = Stream.<Option<?>>of(PortalOptions.ISSUER, PortalOptions.SERVERS)
                .filter(settings::isGiven)
                .findFirst();
        boolean hasPorts =
                !settings.find(GatewayOptions.PORTS).orElse(List.of()).isEmpty();
        return Stream.<Option<?>>of(GatewayOptions.PORTS, PortalOptions.RESOURCE)
                .filter(port -> port.equals(GatewayOptions.PORTS) ? hasPorts : settings.isGiven(port))
                .flatMap(port -> signIn
                        .map(bypassed -> port.key() + " lets RDP clients in with a host password alone, which bypasses "
                                + bypassed.key() + "; remove it unless only trusted networks reach this gateway")
                        .stream())
                .toList();
    }

    private static void ports(Settings settings, ConfigErrors complaints) {
        Set<Address> taken = new HashSet<>();
        List<PublishedPort> ports = settings.find(GatewayOptions.PORTS).orElse(List.of());
        ValueOrigin place = settings.place(GatewayOptions.PORTS);
        String key = GatewayOptions.PORTS.key();
        boolean hasPortal = settings.isGiven(PortalOptions.LISTEN);
        if (!hasPortal && !settings.isGiven(GatewayOptions.PORTS)) {
            complaints.missing(key, GatewayOptions.PORTS.howToSet() + "; or set portal.listen");
        } else if (!hasPortal && settings.find(GatewayOptions.PORTS).isPresent() && ports.isEmpty()) {
            complaints.add(place, key, "at least one port", "none");
        }
        ports.stream()
                .filter(port -> !taken.add(port.listen()))
                .forEach(port -> complaints.add(place, key, "each address once", "'" + port.listen() + "' twice"));
    }

    /** Brokers give the address to clients. */
    private static void agentless(Settings settings, ConfigErrors complaints) {
        Optional<Address> advertised =
                settings.find(GatewayOptions.HOSTS_ADVERTISE).or(() -> settings.find(GatewayOptions.HOSTS_LISTEN));
        if (advertised.filter(Address::isWildcard).isPresent()) {
            complaints.add(
                    settings.place(GatewayOptions.HOSTS_LISTEN),
                    GatewayOptions.HOSTS_LISTEN.key() + ": " + advertised.get()
                            + " is a wildcard address, which clients cannot connect to; set "
                            + GatewayOptions.HOSTS_ADVERTISE.key() + " to the address where they reach this gateway");
        }
    }

    private static void checkExporter(Checks checks) {
        checks.needs(GatewayOptions.EXPORTER_POOLS, GatewayOptions.HOSTS_LISTEN);
        checks.needs(GatewayOptions.EXPORTER_POOLS, GatewayOptions.EXPORTER_CA);
        for (Option<Path> file : List.of(GatewayOptions.EXPORTER_CA, GatewayOptions.EXPORTER_PASSWORD)) {
            checks.needs(file, GatewayOptions.EXPORTER_POOLS);
            checks.readable(file);
        }
    }

    private static Optional<ExporterConfig> exporter(Settings settings) {
        return settings.find(GatewayOptions.EXPORTER_POOLS)
                .map(pools -> new ExporterConfig(
                        pools,
                        Math.toIntExact(settings.get(GatewayOptions.EXPORTER_PORT)),
                        new TrustSource.InFile(settings.get(GatewayOptions.EXPORTER_CA)),
                        settings.get(GatewayOptions.EXPORTER_USER),
                        settings.find(GatewayOptions.EXPORTER_PASSWORD).map(SecretSource.InFile::new)));
    }

    private static void monitoring(Address listen, Settings settings, ConfigErrors complaints) {
        ValueOrigin place = settings.place(GatewayOptions.MONITORING_LISTEN);
        String key = GatewayOptions.MONITORING_LISTEN.key();
        if (!listen.isLoopback()) {
            complaints.add(place, key, "a loopback address, such as 127.0.0.1:7481", "'" + listen + "'");
        }
        ownPort(GatewayOptions.MONITORING_LISTEN, listen, settings, complaints);
    }

    private static void ownPort(Option<Address> option, Address listen, Settings settings, ConfigErrors complaints) {
        Map<Address, Option<?>> others = new LinkedHashMap<>();
        settings.find(GatewayOptions.PORTS)
                .orElse(List.of())
                .forEach(port -> others.put(port.listen(), GatewayOptions.PORTS));
        Stream.of(GatewayOptions.HOSTS_LISTEN, PortalOptions.LISTEN)
                .filter(other -> !other.equals(option))
                .forEach(other -> settings.find(other).ifPresent(address -> others.put(address, other)));
        others.entrySet().stream()
                .filter(other -> listen.excludes(other.getKey()))
                .findFirst()
                .ifPresent(other -> complaints.add(
                        settings.place(option),
                        option.key() + ": " + listen + " is taken by "
                                + other.getValue().key() + ", " + other.getKey()
                                + "; choose another port for one of them"));
    }

    private static GatewayConfig config(Settings settings) {
        return new GatewayConfig(
                settings.find(GatewayOptions.PORTS).orElse(List.of()),
                new PortalConfiguration(settings).config(),
                settings.get(GatewayOptions.NAME),
                settings.get(GatewayOptions.BROKERS),
                settings.find(GatewayOptions.SITE),
                GatewayOptions.TLS.in(settings),
                new GatewayConfig.Clients(
                        settings.get(GatewayOptions.CLIENTS_WITHOUT_TLS),
                        settings.get(GatewayOptions.CLIENTS_BALANCERS)),
                new GatewayConfig.Users(
                        settings.get(GatewayOptions.KEEP_DOMAIN),
                        Math.toIntExact(settings.get(GatewayOptions.USERS_PER_ADDRESS))),
                settings.find(GatewayOptions.HOSTS_LISTEN)
                        .map(listen -> new GatewayConfig.Agentless(
                                listen,
                                settings.find(GatewayOptions.HOSTS_ADVERTISE).orElse(listen),
                                settings.find(GatewayOptions.HOSTS_AGENT_CHECK_PORT)
                                        .map(Math::toIntExact),
                                settings.find(GatewayOptions.HOSTS_CA).map(TrustSource.InFile::new),
                                exporter(settings))),
                settings.find(GatewayOptions.MONITORING_LISTEN),
                settings.get(GatewayOptions.LOG_LEVEL));
    }
}
