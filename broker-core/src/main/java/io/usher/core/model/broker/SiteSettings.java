package io.usher.core.model.broker;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.pool.ClientZone;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.UserLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the whole site.
 *
 * @param hostLease how long an agent may admit users after a ping that a primary confirmed, 1 s to 1 h
 * @param lostAfter silence after which a host is declared lost; exceeds the lease by at least a tenth, at most 2 h
 * @param hosts settings of hosts that neither they nor their pools override
 * @param reconnectMatch how sessions are matched at a reconnect in pools without a setting of their own
 * @param userLimit how many sessions one user may have in the site
 * @param clientZones zones of clients by their addresses, at most 256; the first network that contains an address
 *     counts
 * @param userDomains which users with and without a domain are the same
 */
public record SiteSettings(
        Duration hostLease,
        Duration lostAfter,
        HostPolicy hosts,
        ReconnectMatch reconnectMatch,
        UserLimit userLimit,
        List<ClientZone> clientZones,
        @AddedLater(level = 3) UserDomains userDomains) {

    /** Defaults: a host that dies is declared lost after 12 s. */
    public static final SiteSettings DEFAULTS = new SiteSettings(Duration.ofSeconds(8), Duration.ofSeconds(12));

    public SiteSettings {
        Range.require("host lease", hostLease, Duration.ofSeconds(1), Duration.ofHours(1));
        clientZones = List.copyOf(clientZones);
        Range.require("number of client zones", clientZones.size(), 0, ClientZone.MAX_ZONES);
        // The margin covers the rate at which clocks of two machines may differ; see src/tla/README.md.
        Range.require("lost-after", lostAfter, hostLease.plus(hostLease.dividedBy(10)), Duration.ofHours(2));
    }

    /** Settings without zones of clients. */
    public SiteSettings(
            Duration hostLease,
            Duration lostAfter,
            HostPolicy hosts,
            ReconnectMatch reconnectMatch,
            UserLimit userLimit) {
        this(hostLease, lostAfter, hosts, reconnectMatch, userLimit, List.of());
    }

    /** The same settings with another meaning of the domains of users. */
    public SiteSettings with(UserDomains domains) {
        return new SiteSettings(hostLease, lostAfter, hosts, reconnectMatch, userLimit, clientZones, domains);
    }

    /** Settings in which the domains of users do not count. */
    public SiteSettings(
            Duration hostLease,
            Duration lostAfter,
            HostPolicy hosts,
            ReconnectMatch reconnectMatch,
            UserLimit userLimit,
            List<ClientZone> clientZones) {
        this(hostLease, lostAfter, hosts, reconnectMatch, userLimit, clientZones, UserDomains.DROPPED);
    }

    /** The zone of a client by its address; empty where it is unknown. Checks each network in turn. */
    public Optional<String> zoneOf(String address) {
        return clientZones.stream()
                .filter(zone -> zone.network().contains(address))
                .map(ClientZone::zone)
                .findFirst();
    }

    /** Settings with the defaults for everything else. */
    public SiteSettings(Duration hostLease, Duration lostAfter) {
        this(hostLease, lostAfter, HostPolicy.INHERITED, ReconnectMatch.USER, UserLimit.NONE);
    }
}
