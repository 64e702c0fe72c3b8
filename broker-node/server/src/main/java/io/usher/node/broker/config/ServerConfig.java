package io.usher.node.broker.config;

import io.usher.node.config.Address;
import io.usher.node.config.TlsFiles;
import io.usher.node.power.DriverSettings;
import io.usher.node.telemetry.LogThreshold;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a broker has to know before it starts. Settings that must be equal on all brokers are in the
 * replicated state instead.
 *
 * @param siteId id of the site
 * @param brokerId id of this broker
 * @param storage where log and snapshots are kept
 * @param api how clients and agents reach this broker
 * @param security how callers are identified
 * @param group the brokers that the site starts with
 * @param election when a secondary stands for election
 * @param snapshots when the log is cut
 * @param limits how much work a broker accepts at a time
 * @param pingInterval how often agents are told to ping
 * @param monitoring where metrics are served; empty for nowhere
 * @param notifications where notifications are delivered
 * @param drivers how the machines of hosts are started and stopped
 * @param logLevel how much is logged
 */
public record ServerConfig(
        String siteId,
        String brokerId,
        Storage storage,
        Api api,
        Security security,
        Group group,
        Election election,
        Snapshots snapshots,
        Limits limits,
        Duration pingInterval,
        Optional<Address> monitoring,
        Notifications notifications,
        List<DriverSettings> drivers,
        LogThreshold logLevel) {

    public ServerConfig {
        drivers = List.copyOf(drivers);
    }

    /**
     * How callers are identified.
     *
     * @param administrators identities that are administrators regardless of the role table, each KIND:NAME
     * @param oidc issuer whose tokens are accepted
     * @param tlsDirectory directory of certificates that the site's own CA issues; empty for a broker whose
     *     certificates come from elsewhere
     */
    public record Security(List<String> administrators, Optional<Oidc> oidc, Optional<Path> tlsDirectory) {
        public Security {
            administrators = List.copyOf(administrators);
        }

        /** Without a CA of the site's own. */
        public Security(List<String> administrators, Optional<Oidc> oidc) {
            this(administrators, oidc, Optional.empty());
        }
    }

    /**
     * An issuer whose tokens are accepted.
     *
     * @param issuer as tokens name it
     * @param audience audience that a token must have
     * @param authorities CAs that sign the issuer's certificate; empty for those that the JDK trusts
     * @param userClaim the claim that names the user
     * @param groupsClaim the claim that lists groups
     */
    public record Oidc(URI issuer, String audience, Optional<Path> authorities, String userClaim, String groupsClaim) {}

    /**
     * Where log and snapshots are kept.
     *
     * @param directory for this broker alone
     * @param firstStart whether an empty directory may be filled
     * @param minimumFreeBytes free space below which the broker does not start; a quarter of that stops it
     */
    public record Storage(Path directory, boolean firstStart, long minimumFreeBytes) {}

    /**
     * How clients and agents reach this broker.
     *
     * @param listen where it listens
     * @param advertise where others reach it
     * @param tls its certificate; without one it listens on loopback only
     * @param clientAuthorities CAs that sign the certificates of clients; always present with TLS
     * @param http where it serves the API as JSON over HTTP; empty for nowhere
     * @param socket where it serves root on this machine; empty for nowhere
     */
    public record Api(
            Address listen,
            Address advertise,
            Optional<TlsFiles> tls,
            Optional<Path> clientAuthorities,
            Optional<Address> http,
            Optional<Path> socket) {}

    /**
     * The brokers that the site starts with.
     *
     * @param peers 1, 3 or 5, this one included, in order of id; this one alone when it joins a site
     * @param listen this broker where it listens, when others reach it at other addresses
     * @param join API address of a broker of the site that this one joins
     * @param tls certificates for traffic between brokers; without them all are on loopback
     */
    public record Group(
            List<PeerBroker> peers, Optional<PeerBroker> listen, Optional<Address> join, Optional<GroupTls> tls) {
        public Group {
            peers = List.copyOf(peers);
        }
    }

    /**
     * Mutual TLS between brokers.
     *
     * @param files certificate and key of this broker
     * @param authorities CAs that sign the certificates of the others
     */
    public record GroupTls(TlsFiles files, Path authorities) {}

    /** How long a secondary waits for its primary before it stands for election: a random time between the two. */
    public record Election(Duration min, Duration max) {}

    /**
     * When a snapshot is taken: whichever comes first.
     *
     * @param entries log entries since the last one
     * @param bytes bytes of log since the last one at most; fewer while snapshots are smaller
     * @param age time since the last one
     * @param retained snapshots that are kept
     */
    public record Snapshots(long entries, long bytes, Duration age, int retained) {}

    /**
     * How much work a broker accepts at a time.
     *
     * @param requests commands that wait for their turn; more are refused
     * @param requestBytes bytes of waiting commands; more are refused
     * @param messageBytes largest message that it accepts
     * @param defaultDeadline of a call whose client set none
     * @param longestDeadline of any call but a stream
     */
    public record Limits(
            int requests, long requestBytes, long messageBytes, Duration defaultDeadline, Duration longestDeadline) {}

    /**
     * Where notifications are delivered: at most one of the two is set.
     *
     * @param webhook a file that says where notifications are posted
     * @param script a program that is run for each, with its arguments
     */
    public record Notifications(Optional<Path> webhook, Optional<List<String>> script) {
        /** Notifications are not delivered. */
        public static final Notifications NONE = new Notifications(Optional.empty(), Optional.empty());
    }

    /** Where the broker that this one asks to join serves other brokers. */
    public Optional<Address> joinPeer() {
        return group.join().map(api -> PeerBroker.at(brokerId, api).peer());
    }

    /** This broker in its group. */
    public PeerBroker self() {
        return group.peers().stream()
                .filter(peer -> peer.id().equals(brokerId))
                .findFirst()
                .orElseThrow();
    }
}
