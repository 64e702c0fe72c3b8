package io.usher.node.api.mapping;

import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.pool.ClientZone;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.UserLimit;
import io.usher.node.api.field.FieldChecks;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Maps the site. */
public final class SiteMapping {

    private static final SiteSettings DEFAULTS = SiteSettings.DEFAULTS;
    /** Placeholder that is valid with every valid lease. */
    private static final Duration LONGEST = Duration.ofHours(2);

    private SiteMapping() {}

    /** Settings that administrators set on the site. */
    public record Contents(String displayName, SiteSettings settings) {}

    /** Reads the settings; fields without a value get their default. */
    public static Supplier<Contents> contents(FieldChecks checks, io.usher.proto.v1.Site site) {
        Supplier<String> displayName = checks.check("site.display_name", () -> {
            Pool.requireDescription(site.getDisplayName());
            return site.getDisplayName();
        });
        Supplier<Duration> lease = checks.check("site.host_lease", () -> {
            Duration value = site.hasHostLease() ? Times.duration(site.getHostLease()) : DEFAULTS.hostLease();
            return new SiteSettings(value, LONGEST).hostLease();
        });
        Supplier<Duration> lostAfter = checks.check(
                "site.lost_after",
                () -> site.hasLostAfter() ? Times.duration(site.getLostAfter()) : DEFAULTS.lostAfter());
        Supplier<HostPolicy> hosts = hosts(checks, site);
        Supplier<ReconnectMatch> match = checks.check(
                "site.reconnect_match",
                () -> LimitMapping.match(site.getReconnectMatch()).orElse(DEFAULTS.reconnectMatch()));
        Supplier<UserLimit> limit =
                LimitMapping.userLimit(checks, "site", site.getUserSessionLimit(), site.getOverUserSessionLimit());
        Supplier<List<ClientZone>> zones = LabelMapping.zones(checks, site.getClientZonesList());
        Supplier<UserDomains> domains = DomainMapping.ofSite(checks, site);
        if (checks.passed()) {
            // The two depend on each other, so the second is checked only if the first is valid.
            checks.check("site.lost_after", () -> new SiteSettings(lease.get(), lostAfter.get()));
        }
        return () -> new Contents(
                displayName.get(),
                new SiteSettings(
                        lease.get(),
                        lostAfter.get(),
                        hosts.get(),
                        match.get(),
                        limit.get(),
                        zones.get(),
                        domains.get()));
    }

    private static Supplier<HostPolicy> hosts(FieldChecks checks, io.usher.proto.v1.Site site) {
        Supplier<OptionalInt> weight = HostPolicyMapping.weight(checks, "site.host_weight", site.getHostWeight());
        Supplier<OptionalInt> seats =
                HostPolicyMapping.maxSessions(checks, "site.max_sessions_per_host", site.getMaxSessionsPerHost());
        Supplier<OptionalInt> pending = HostPolicyMapping.pendingLogonLimit(
                checks, "site.pending_logon_limit", site.hasPendingLogonLimit(), site.getPendingLogonLimit());
        Supplier<SessionTimeouts> timeouts = HostPolicyMapping.timeouts(
                checks,
                "site",
                HostPolicyMapping.given(site.hasLingerTimeout(), site.getLingerTimeout()),
                HostPolicyMapping.given(site.hasDisconnectedTimeout(), site.getDisconnectedTimeout()));
        return () -> new HostPolicy(weight.get(), seats.get(), pending.get(), timeouts.get());
    }

    public static io.usher.proto.v1.Site toProto(Site site) {
        HostPolicy hosts = site.settings().hosts();
        io.usher.proto.v1.Site.Builder builder = io.usher.proto.v1.Site.newBuilder()
                .setName(Names.SITE)
                .setSiteId(site.id().value())
                .setDisplayName(site.displayName())
                .setHostLease(Times.of(site.settings().hostLease()))
                .setLostAfter(Times.of(site.settings().lostAfter()))
                .setReconnectMatch(LimitMapping.toProto(site.settings().reconnectMatch()))
                .setUserSessionLimit(site.settings().userLimit().userSessionLimit())
                .setOverUserSessionLimit(
                        LimitMapping.toProto(site.settings().userLimit().overUserSessionLimit()))
                .setHostWeight(hosts.weight().orElse(0))
                .setMaxSessionsPerHost(hosts.maxSessions().orElse(0))
                .addAllClientZones(LabelMapping.zonesToProto(site.settings().clientZones()))
                .setOwnDomain(site.domain().map(SiteDomain::name).orElse(""))
                .setUserDomains(DomainMapping.toProto(site.settings().userDomains()))
                .addAllDomainAliases(DomainMapping.aliases(site.settings().userDomains()))
                .setFeatureLevel(site.featureLevel().value())
                .setEtag(PoolMapping.etag(site.changed()));
        hosts.pendingLogonLimit().ifPresent(builder::setPendingLogonLimit);
        HostPolicyMapping.fill(hosts.timeouts(), builder::setLingerTimeout, builder::setDisconnectedTimeout);
        return builder.build();
    }
}
