package io.usher.node.broker.config;

import io.usher.node.config.Address;
import io.usher.node.config.TlsFiles;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OwnCertificates;
import io.usher.node.config.option.Programs;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.SettingsReader;
import io.usher.node.config.option.Sources;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.files.WebhookFile;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration of a broker. Stateless. */
public final class ServerConfiguration implements Configuration<ServerConfig> {

    @Override
    public String command() {
        return "server";
    }

    @Override
    public List<Option<?>> options() {
        return ServerOptions.ALL;
    }

    @Override
    public List<Loaded<ServerConfig>> loadAll(List<Sources> sources) {
        ConfigErrors complaints = new ConfigErrors();
        List<ProcessChecks.Named> all = new ArrayList<>();
        for (Sources one : sources) {
            // Without a file there are only flags and the environment, whose places name themselves.
            String file = one.file().map(Path::toString).orElse("");
            ConfigErrors own = new ConfigErrors();
            Settings settings = derive(new SettingsReader(options(), one, own).read());
            if (!own.isUnreadable()) {
                new ServerChecks(settings, own).run();
                all.add(new ProcessChecks.Named(file, settings));
            }
            complaints.addAll(own, sources.size() > 1 ? file : "");
        }
        new ProcessChecks(all, complaints).run();
        complaints.throwIfAny(command());
        return all.stream()
                .map(one -> new Loaded<>(config(one.settings()), one.settings()))
                .toList();
    }

    @Override
    public void checkMachine(Settings settings, MachineChecks machine) {
        machine.certificate(ServerOptions.API_CERTIFICATE, ServerOptions.API_KEY);
        machine.certificate(ServerOptions.PEER_CERTIFICATE, ServerOptions.PEER_KEY);
        List.of(ServerOptions.API_CLIENT_CA, ServerOptions.PEER_CA, OidcOptions.CA)
                .forEach(machine::authorities);
        List.of(ServerOptions.API_LISTEN, ServerOptions.MONITORING_LISTEN, ServerOptions.HTTP_LISTEN)
                .forEach(machine::address);
        if (settings.isGiven(ServerOptions.PEERS)) {
            self(settings).ifPresent(self -> machine.address(ServerOptions.PEERS, self.raft()));
        }
        machine.program(ServerOptions.NOTIFICATIONS_SCRIPT);
        settings.find(ServerOptions.NOTIFICATIONS_WEBHOOK)
                .ifPresent(file -> machine.usable(ServerOptions.NOTIFICATIONS_WEBHOOK, () -> requireSafeWebhook(file)));
    }

    private static void requireSafeWebhook(Path file) throws IOException {
        if (!WebhookFile.read(file).isSafe()) {
            throw new IOException("the webhook is not on a loopback address, so https is required");
        }
    }

    /** A broken notification script or power driver must not keep the broker from serving the site. */
    @Override
    public List<String> doubts(Settings settings) {
        Optional<String> script = settings.find(ServerOptions.NOTIFICATIONS_SCRIPT)
                .flatMap(command -> Programs.problem(command.get(0)))
                .map(problem -> ServerOptions.NOTIFICATIONS_SCRIPT.key() + " cannot be run: " + problem);
        Optional<String> issuer = settings.find(OidcOptions.ISSUER)
                .flatMap(OidcSettings::issuerProblem)
                .map(problem -> OidcOptions.ISSUER.key() + " " + problem);
        Stream<String> drivers = drivers(settings).stream()
                .flatMap(driver -> driver.kind().program().flatMap(Programs::problem).stream()
                        .map(problem -> "power driver " + driver.name() + " cannot be run: " + problem));
        return Stream.of(script.stream(), issuer.stream(), drivers)
                .flatMap(doubts -> doubts)
                .toList();
    }

    private static ServerConfig config(Settings settings) {
        return new ServerConfig(
                settings.get(ServerOptions.SITE_ID),
                settings.get(ServerOptions.BROKER_ID),
                new ServerConfig.Storage(
                        settings.get(ServerOptions.STORAGE_DIRECTORY),
                        settings.get(ServerOptions.STORAGE_FIRST_START),
                        settings.get(ServerOptions.STORAGE_MINIMUM_FREE)),
                api(settings),
                security(settings),
                group(settings),
                new ServerConfig.Election(
                        settings.get(ServerOptions.ELECTION_MIN), settings.get(ServerOptions.ELECTION_MAX)),
                new ServerConfig.Snapshots(
                        settings.get(ServerOptions.SNAPSHOT_ENTRIES),
                        settings.get(ServerOptions.SNAPSHOT_BYTES),
                        settings.get(ServerOptions.SNAPSHOT_AGE),
                        Math.toIntExact(settings.get(ServerOptions.SNAPSHOT_RETAINED))),
                limits(settings),
                settings.get(ServerOptions.AGENTS_PING_INTERVAL),
                settings.find(ServerOptions.MONITORING_LISTEN),
                new ServerConfig.Notifications(
                        settings.find(ServerOptions.NOTIFICATIONS_WEBHOOK),
                        settings.find(ServerOptions.NOTIFICATIONS_SCRIPT)),
                drivers(settings),
                settings.get(ServerOptions.LOG_LEVEL));
    }

    private static List<DriverSettings> drivers(Settings settings) {
        return settings.find(ServerOptions.POWER_DRIVERS).orElse(List.of());
    }

    private static ServerConfig.Security security(Settings settings) {
        Optional<ServerConfig.Oidc> oidc = settings.find(OidcOptions.ISSUER)
                .map(issuer -> new ServerConfig.Oidc(
                        issuer,
                        settings.get(OidcOptions.AUDIENCE),
                        settings.find(OidcOptions.CA),
                        settings.get(OidcOptions.USER_CLAIM),
                        settings.get(OidcOptions.GROUPS_CLAIM)));
        return new ServerConfig.Security(
                settings.find(ServerOptions.SECURITY_ADMINISTRATORS).orElse(List.of()),
                oidc,
                settings.find(ServerOptions.TLS_DIRECTORY));
    }

    private static ServerConfig.Limits limits(Settings settings) {
        return new ServerConfig.Limits(
                Math.toIntExact(settings.get(ServerOptions.LIMITS_REQUESTS)),
                settings.get(ServerOptions.LIMITS_REQUEST_BYTES),
                settings.get(ServerOptions.LIMITS_MESSAGE_BYTES),
                settings.get(ServerOptions.LIMITS_DEFAULT_DEADLINE),
                settings.get(ServerOptions.LIMITS_LONGEST_DEADLINE));
    }

    private static ServerConfig.Api api(Settings settings) {
        return new ServerConfig.Api(
                settings.get(ServerOptions.API_LISTEN),
                settings.get(ServerOptions.API_ADVERTISE),
                tls(settings, ServerOptions.API_CERTIFICATE, ServerOptions.API_KEY),
                settings.find(ServerOptions.API_CLIENT_CA),
                settings.find(ServerOptions.HTTP_LISTEN),
                settings.find(ServerOptions.API_SOCKET));
    }

    private static ServerConfig.Group group(Settings settings) {
        List<PeerBroker> peers = settings.find(ServerOptions.PEERS).orElseGet(() -> List.of(alone(settings))).stream()
                .sorted(Comparator.comparing(PeerBroker::id))
                .toList();
        Optional<TlsFiles> tls = tls(settings, ServerOptions.PEER_CERTIFICATE, ServerOptions.PEER_KEY);
        return new ServerConfig.Group(
                peers,
                self(settings).filter(own -> !peers.contains(own)),
                settings.find(ServerOptions.JOIN),
                tls.map(files -> new ServerConfig.GroupTls(files, settings.get(ServerOptions.PEER_CA))));
    }

    /** This broker as others reach it where no peers are listed: they cannot connect to a wildcard address. */
    private static PeerBroker alone(Settings settings) {
        Address listen = settings.get(ServerOptions.API_LISTEN);
        return PeerBroker.at(
                settings.get(ServerOptions.BROKER_ID),
                listen.isWildcard() ? settings.get(ServerOptions.API_ADVERTISE) : listen);
    }

    /** Where this broker listens for others of its site; empty when the configuration is too incomplete to say. */
    static Optional<PeerBroker> self(Settings settings) {
        if (settings.find(ServerOptions.PEERS).isPresent()) {
            return own(settings);
        }
        return settings.find(ServerOptions.API_LISTEN)
                .filter(listen -> listen.port() <= PeerBroker.HIGHEST_API_PORT)
                .flatMap(listen -> settings.find(ServerOptions.BROKER_ID).map(id -> PeerBroker.at(id, listen)));
    }

    /** Fills in what follows from other options: this broker's entry among the peers says where its API is. */
    private static Settings derive(Settings read) {
        Optional<Address> own = own(read).map(PeerBroker::api);
        Settings settings = read;
        if (own.isPresent() && !settings.isGiven(ServerOptions.API_LISTEN)) {
            settings = settings.with(ServerOptions.API_LISTEN, own.get(), settings.place(ServerOptions.PEERS));
        }
        settings = withTlsDirectory(settings);
        if (!settings.isGiven(ServerOptions.API_ADVERTISE)) {
            Optional<Address> reached = own.isPresent() ? own : settings.find(ServerOptions.API_LISTEN);
            ValueOrigin place =
                    new ValueOrigin(ValueOrigin.Source.DEFAULT, own.isPresent() ? "as in peers" : "as api.listen");
            settings =
                    reached.isPresent() ? settings.with(ServerOptions.API_ADVERTISE, reached.get(), place) : settings;
        }
        return settings;
    }

    /** The settings of a broker with the files of its directory. */
    private static Settings withTlsDirectory(Settings settings) {
        return settings.find(ServerOptions.TLS_DIRECTORY)
                .map(TlsDirectory::new)
                .map(directory -> {
                    Map<Option<Path>, Path> files = new LinkedHashMap<>();
                    files.put(ServerOptions.API_CERTIFICATE, directory.apiCertificate());
                    files.put(ServerOptions.API_KEY, directory.apiKey());
                    files.put(ServerOptions.API_CLIENT_CA, directory.authority());
                    files.put(ServerOptions.PEER_CERTIFICATE, directory.peerCertificate());
                    files.put(ServerOptions.PEER_KEY, directory.peerKey());
                    files.put(ServerOptions.PEER_CA, directory.brokersAuthority());
                    return OwnCertificates.with(settings, ServerOptions.TLS_DIRECTORY, files);
                })
                .orElse(settings);
    }

    /** This broker's entry among the peers. */
    private static Optional<PeerBroker> own(Settings settings) {
        return settings.find(ServerOptions.PEERS).stream()
                .flatMap(List::stream)
                .filter(peer -> settings.find(ServerOptions.BROKER_ID).stream().anyMatch(peer.id()::equals))
                .findFirst();
    }

    private static Optional<TlsFiles> tls(Settings settings, Option<Path> certificate, Option<Path> key) {
        return settings.find(certificate)
                .flatMap(chain -> settings.find(key).map(secret -> new TlsFiles(chain, secret)));
    }
}
