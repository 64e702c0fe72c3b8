package io.usher.core.model.pool;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.resource.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings of a pool.
 *
 * @param method how a host is chosen
 * @param counters ratios of the resource-based method
 * @param sessions rules for the sessions of its users
 * @param hosts values that its hosts do not inherit from the site
 * @param ticketLifetime how long a ticket may be redeemed, 1 s to 60 s
 * @param minOpenHosts hosts that administrators must leave open unless they override it, 0 to 20000. A host is open
 *     when it is up and admits new sessions
 * @param autoscale thresholds for advice to a provisioner
 * @param dedication whether each user or device has a host of its own
 * @param routes public routes to its hosts, in order of preference; empty for the hosts' own endpoints
 * @param power how its machines are started and stopped; empty for the defaults
 * @param disposableHomes whether the files that users leave on its machines may be deleted with them
 */
public record PoolSettings(
        BalancingMethod method,
        Counters counters,
        SessionPolicy sessions,
        HostPolicy hosts,
        Duration ticketLifetime,
        int minOpenHosts,
        AutoscalePolicy autoscale,
        DedicationPolicy dedication,
        List<Route> routes,
        @AddedLater(level = 4) Optional<PowerPolicy> power,
        @AddedLater(level = 7) boolean disposableHomes) {

    /** Longest life of a ticket: long enough for a slow client, short enough that a stolen one is worth little. */
    public static final Duration MAX_TICKET_LIFETIME = Duration.ofSeconds(60);

    private static final int MAX_OPEN_HOSTS = 20_000;
    private static final Duration MIN_TICKET_LIFETIME = Duration.ofSeconds(1);

    /** The settings of a pool that was created without any. */
    public static final PoolSettings DEFAULTS = new PoolSettings(
            BalancingMethod.RESOURCE_BASED,
            Counters.ALL,
            SessionPolicy.ONE_PER_USER,
            HostPolicy.INHERITED,
            Duration.ofSeconds(30));

    public PoolSettings {
        requireTicketLifetime(ticketLifetime);
        requireMinOpenHosts(minOpenHosts);
        routes = Route.requireRoutes(routes);
        power = power.filter(policy -> !policy.equals(PowerPolicy.DEFAULTS));
        power.ifPresent(policy ->
                requireKeptDesktops(policy.template().isPresent(), policy.resetAfterLogOff(), dedication.isOn()));
    }

    /** Throws if the settings would delete personal desktops. */
    public static void requireKeptDesktops(boolean hasTemplate, boolean resets, boolean isDedicated) {
        if (hasTemplate && resets && isDedicated) {
            throw new IllegalArgumentException("personal desktops from a template are kept; turn off either dedication"
                    + " or the reset after log-off");
        }
    }

    /** Settings of a pool with the default power policy. */
    public PoolSettings(
            BalancingMethod method,
            Counters counters,
            SessionPolicy sessions,
            HostPolicy hosts,
            Duration ticketLifetime,
            int minOpenHosts,
            AutoscalePolicy autoscale,
            DedicationPolicy dedication,
            List<Route> routes) {
        this(
                method,
                counters,
                sessions,
                hosts,
                ticketLifetime,
                minOpenHosts,
                autoscale,
                dedication,
                routes,
                Optional.empty(),
                false);
    }

    /** Settings of a pool whose hosts may all be closed, and have no public routes. */
    public PoolSettings(
            BalancingMethod method,
            Counters counters,
            SessionPolicy sessions,
            HostPolicy hosts,
            Duration ticketLifetime) {
        this(method, counters, sessions, hosts, ticketLifetime, 0, List.of());
    }

    /** Settings of a pool without advice on scaling. */
    public PoolSettings(
            BalancingMethod method,
            Counters counters,
            SessionPolicy sessions,
            HostPolicy hosts,
            Duration ticketLifetime,
            int minOpenHosts,
            List<Route> routes) {
        this(
                method,
                counters,
                sessions,
                hosts,
                ticketLifetime,
                minOpenHosts,
                AutoscalePolicy.NONE,
                DedicationPolicy.NONE,
                routes);
    }

    /** Returns a valid ticket lifetime, and throws for any other. */
    public static Duration requireTicketLifetime(Duration lifetime) {
        Range.require("ticket lifetime", lifetime, MIN_TICKET_LIFETIME, MAX_TICKET_LIFETIME);
        return lifetime;
    }

    /** Returns a valid minimum of open hosts, and throws for any other. */
    public static int requireMinOpenHosts(int hosts) {
        Range.require("minimum number of open hosts", hosts, 0, MAX_OPEN_HOSTS);
        return hosts;
    }

    public PoolSettings withMethod(BalancingMethod other) {
        return new PoolSettings(
                other,
                counters,
                sessions,
                hosts,
                ticketLifetime,
                minOpenHosts,
                autoscale,
                dedication,
                routes,
                power,
                disposableHomes);
    }

    public PoolSettings with(PowerPolicy policy) {
        return new PoolSettings(
                method,
                counters,
                sessions,
                hosts,
                ticketLifetime,
                minOpenHosts,
                autoscale,
                dedication,
                routes,
                Optional.of(policy),
                disposableHomes);
    }

    /** Whether users have to be told that their files are deleted. Personal desktops keep them. */
    public boolean deletesFiles() {
        return disposableHomes
                && !(dedication.isOn() && powerPolicy().template().isPresent());
    }

    /** The feature level from which a log may hold these settings. */
    public FeatureLevel needs() {
        if (sessions.userQuota().isPresent()) {
            return FeatureLevel.USER_QUOTAS;
        }
        return disposableHomes ? FeatureLevel.HOME_FOLDERS : FeatureLevel.FIRST;
    }

    public PowerPolicy powerPolicy() {
        return power.orElse(PowerPolicy.DEFAULTS);
    }

    /** Before feature level 5, a pool that scales packs its sessions so that hosts can empty. */
    public BalancingMethod methodInEffect(FeatureLevel level) {
        return powerPolicy().isAutomatic() && !level.covers(FeatureLevel.REVISED_POWER)
                ? BalancingMethod.DEPTH_FIRST
                : method;
    }
}
