package io.usher.node.broker.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.Checks;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OwnCertificates;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.power.DriverSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the values of a broker's configuration against each other. Values that are invalid alone are skipped. */
final class ServerChecks {
    private static final Set<Integer> GROUP_SIZES = Set.of(1, 3, 5);

    private static final List<Option<Path>> TLS_FILES = List.of(
            ServerOptions.API_CERTIFICATE,
            ServerOptions.API_KEY,
            ServerOptions.API_CLIENT_CA,
            ServerOptions.PEER_CERTIFICATE,
            ServerOptions.PEER_KEY,
            ServerOptions.PEER_CA);

    private final Settings settings;
    private final ConfigErrors complaints;
    private final Checks checks;

    ServerChecks(Settings settings, ConfigErrors complaints) {
        this.settings = settings;
        this.complaints = complaints;
        this.checks = new Checks(settings, complaints);
    }

    void run() {
        OwnCertificates.requireAlone(settings, complaints, ServerOptions.TLS_DIRECTORY, TLS_FILES);
        checks.allOrNone(List.of(ServerOptions.API_CERTIFICATE, ServerOptions.API_KEY));
        checks.allOrNone(List.of(ServerOptions.PEER_CERTIFICATE, ServerOptions.PEER_KEY, ServerOptions.PEER_CA));
        checks.needs(ServerOptions.API_CLIENT_CA, ServerOptions.API_CERTIFICATE);
        checks.needs(ServerOptions.API_CERTIFICATE, ServerOptions.API_CLIENT_CA);
        checks.needs(OidcOptions.ISSUER, OidcOptions.AUDIENCE);
        checks.needs(OidcOptions.AUDIENCE, OidcOptions.ISSUER);
        checks.needs(OidcOptions.CA, OidcOptions.ISSUER);
        checks.readable(OidcOptions.CA);
        TLS_FILES.forEach(checks::readable);
        checks.inOrder(ServerOptions.ELECTION_MIN, ServerOptions.ELECTION_MAX);
        checks.inOrder(ServerOptions.LIMITS_DEFAULT_DEADLINE, ServerOptions.LIMITS_LONGEST_DEADLINE);
        settings.find(ServerOptions.API_LISTEN).ifPresent(this::api);
        List.of(ServerOptions.MONITORING_LISTEN, ServerOptions.HTTP_LISTEN).forEach(this::needTlsBeyondLoopback);
        ownPorts();
        settings.find(ServerOptions.PEERS).ifPresent(this::peers);
        checks.readable(ServerOptions.NOTIFICATIONS_WEBHOOK);
        oneReceiver();
        settings.find(ServerOptions.POWER_DRIVERS).ifPresent(this::distinctDrivers);
        settings.find(ServerOptions.JOIN).ifPresent(this::join);
    }

    private void api(Address listen) {
        ValueOrigin place = settings.place(ServerOptions.API_LISTEN);
        String key = ServerOptions.API_LISTEN.key();
        if (!listen.isLoopback() && !settings.isGiven(ServerOptions.API_CERTIFICATE)) {
            complaints.add(
                    place,
                    key + ": " + listen + " is not a loopback address, so TLS is required; set api-tls.certificate"
                            + " and api-tls.key, or listen on 127.0.0.1");
        } else if (!listen.isLoopback()
                && !settings.isGiven(ServerOptions.PEERS)
                && !settings.isGiven(ServerOptions.PEER_CERTIFICATE)) {
            complaints.add(
                    place,
                    key + ": " + listen + " is not a loopback address, so the next two ports require TLS between"
                            + " brokers; set peer-tls.certificate, peer-tls.key and peer-tls.ca");
        }
        isFound(listen);
        if (listen.isLoopback() && settings.isGiven(ServerOptions.API_ADVERTISE)) {
            askWhoCallsFromElsewhere();
        }
        leavesRoom(ServerOptions.API_LISTEN);
        if (listen.isWildcard() && settings.isGiven(ServerOptions.API_ADVERTISE)) {
            leavesRoom(ServerOptions.API_ADVERTISE);
        }
        settings.find(ServerOptions.API_ADVERTISE)
                .filter(Address::isWildcard)
                .ifPresent(wildcard -> complaints.add(
                        place,
                        key + ": " + wildcard
                                + " is a wildcard address, which others cannot connect to; set api.advertise"
                                + " to the address where others reach this broker"));
    }

    /** Peers reach a loopback address only through a proxy on this machine, and then api.advertise is set, too. */
    private void isFound(Address listen) {
        Optional<Address> elsewhere =
                ServerConfiguration.self(settings).map(PeerBroker::api).filter(api -> !api.isLoopback());
        if (listen.isLoopback() && elsewhere.isPresent() && !settings.isGiven(ServerOptions.API_ADVERTISE)) {
            complaints.add(
                    settings.place(ServerOptions.API_LISTEN),
                    ServerOptions.API_LISTEN.key() + ": only this machine reaches " + listen
                            + ", but peers names " + elsewhere.get() + " for this broker; remove api.listen, or set"
                            + " api.advertise to the address that forwards connections to it");
        }
    }

    /** Behind a proxy on loopback, every client looks local, and local clients are administrators. */
    private void askWhoCallsFromElsewhere() {
        Optional<Address> advertised = settings.find(ServerOptions.API_ADVERTISE)
                .filter(address -> !address.isLoopback() && !address.isWildcard());
        if (advertised.isPresent() && !settings.isGiven(ServerOptions.API_CERTIFICATE)) {
            complaints.add(
                    settings.place(ServerOptions.API_ADVERTISE),
                    ServerOptions.API_ADVERTISE.key() + ": without TLS, every client that comes through "
                            + advertised.get() + " would be an administrator; set api-tls.certificate and api-tls.key");
        }
    }

    private void leavesRoom(Option<Address> option) {
        Optional<Address> last = settings.find(option).filter(api -> api.port() > PeerBroker.HIGHEST_API_PORT);
        if (last.isPresent() && settings.find(ServerOptions.PEERS).isEmpty()) {
            complaints.add(
                    settings.place(option),
                    option.key(),
                    "a port of at most " + PeerBroker.HIGHEST_API_PORT
                            + ", since the next two ports are for other brokers unless peers names others",
                    Integer.toString(last.get().port()));
        }
    }

    private void distinctDrivers(List<DriverSettings> drivers) {
        Set<String> names = new HashSet<>();
        for (DriverSettings driver : drivers) {
            if (!names.add(driver.name())) {
                complaints.add(
                        settings.place(ServerOptions.POWER_DRIVERS),
                        ServerOptions.POWER_DRIVERS.key() + ": two drivers are named " + driver.name()
                                + "; rename one");
            }
        }
    }

    private void oneReceiver() {
        settings.find(ServerOptions.NOTIFICATIONS_SCRIPT)
                .filter(List::isEmpty)
                .ifPresent(empty -> complaints.add(
                        settings.place(ServerOptions.NOTIFICATIONS_SCRIPT),
                        ServerOptions.NOTIFICATIONS_SCRIPT.key(),
                        "a program",
                        "none"));
        if (settings.isGiven(ServerOptions.NOTIFICATIONS_WEBHOOK)
                && settings.isGiven(ServerOptions.NOTIFICATIONS_SCRIPT)) {
            complaints.add(
                    settings.place(ServerOptions.NOTIFICATIONS_SCRIPT),
                    ServerOptions.NOTIFICATIONS_SCRIPT.key()
                            + ": notifications go to a webhook or to a script; remove one of the two");
        }
    }

    private void needTlsBeyondLoopback(Option<Address> option) {
        Optional<Address> beyond = settings.find(option).filter(listen -> !listen.isLoopback());
        if (beyond.isPresent() && !settings.isGiven(ServerOptions.API_CERTIFICATE)) {
            complaints.add(
                    settings.place(option),
                    option.key() + ": " + beyond.get() + " is not a loopback address, so TLS is required; set"
                            + " api-tls.certificate and api-tls.key, or listen on 127.0.0.1");
        }
    }

    /** Two listeners cannot share a port. */
    private void ownPorts() {
        String owner = settings.find(ServerOptions.PEERS).isPresent()
                ? ServerOptions.PEERS.key() + ", for traffic between brokers"
                : ServerOptions.API_LISTEN.key() + ", whose next two ports are for traffic between brokers";
        Map<Address, String> taken = new LinkedHashMap<>();
        // The check of peers reports duplicates among them.
        ServerConfiguration.self(settings)
                .ifPresent(self -> Stream.of(self.raft(), self.peer())
                        .filter(address -> !address.equals(self.api()))
                        .forEach(address -> taken.put(address, owner)));
        for (Option<Address> option :
                List.of(ServerOptions.API_LISTEN, ServerOptions.MONITORING_LISTEN, ServerOptions.HTTP_LISTEN)) {
            settings.find(option).ifPresent(listen -> {
                taken.keySet().stream()
                        .filter(listen::excludes)
                        .findFirst()
                        .ifPresent(other -> complaints.add(
                                settings.place(option),
                                option.key() + ": " + listen + " is taken by " + taken.get(other)
                                        + "; choose another port for one of them"));
                taken.put(listen, option.key());
            });
        }
    }

    private void join(Address site) {
        ValueOrigin place = settings.place(ServerOptions.JOIN);
        if (settings.find(ServerOptions.PEERS).isPresent()) {
            complaints.add(
                    place,
                    ServerOptions.JOIN.key() + ": a broker that joins a site learns its peers from the site; remove"
                            + " peers");
        }
        Optional<Address> hidden = settings.find(ServerOptions.API_LISTEN).filter(Address::isLoopback);
        if (!site.isLoopback()
                && hidden.isPresent()
                && settings.find(ServerOptions.PEERS).isEmpty()) {
            complaints.add(
                    place,
                    ServerOptions.JOIN.key() + ": " + site
                            + " is not a loopback address and cannot reach this broker at " + hidden.get()
                            + "; set api.listen to an address of this machine that others reach");
        }
        if (site.port() > PeerBroker.HIGHEST_API_PORT) {
            complaints.add(
                    place,
                    ServerOptions.JOIN.key(),
                    "the API address of a broker, with a port of at most " + PeerBroker.HIGHEST_API_PORT,
                    site.toString());
        }
    }

    private void peers(List<PeerBroker> peers) {
        ValueOrigin place = settings.place(ServerOptions.PEERS);
        String key = ServerOptions.PEERS.key();
        if (!GROUP_SIZES.contains(peers.size())) {
            complaints.add(
                    place,
                    key,
                    "1, 3 or 5 brokers (2 or 4 tolerate no more failures than 1 or 3)",
                    Integer.toString(peers.size()));
        }
        settings.find(ServerOptions.BROKER_ID).ifPresent(own -> {
            if (peers.stream().noneMatch(peer -> peer.id().equals(own))) {
                complaints.add(
                        place,
                        key,
                        "this broker, " + own + ", among them",
                        peers.stream().map(PeerBroker::id).toList().toString());
            }
        });
        unique(place, peers);
        if (!settings.isGiven(ServerOptions.PEER_CERTIFICATE)) {
            peers.stream()
                    .filter(peer -> !peer.raft().isLoopback() || !peer.peer().isLoopback())
                    .findFirst()
                    .ifPresent(peer -> complaints.add(
                            place,
                            key + ": broker " + peer.id() + " is not on a loopback address, so TLS is required"
                                    + " between brokers; set peer-tls.certificate, peer-tls.key and peer-tls.ca"));
        }
    }

    private void unique(ValueOrigin place, List<PeerBroker> peers) {
        Map<String, String> owners = new HashMap<>();
        for (PeerBroker peer : peers) {
            List<String> own = List.of(
                    peer.id(),
                    peer.api().toString(),
                    peer.raft().toString(),
                    peer.peer().toString());
            for (String name : own) {
                String other = owners.put(name, peer.id());
                if (other != null) {
                    complaints.add(
                            place,
                            ServerOptions.PEERS.key() + ": " + name + " is given twice, for " + other + " and "
                                    + peer.id() + "; ids and addresses must differ");
                }
            }
        }
    }
}
