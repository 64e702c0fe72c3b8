package io.usher.core.model.broker;

import static java.util.function.Predicate.not;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.Former;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SiteDomain;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One Raft group: the unit of consensus, isolation and scale.
 *
 * @param displayName free text for people, at most 512 characters
 * @param featureLevel limits the commands in the log of the site
 * @param security empty while the site has the default security settings
 * @param branding empty while the site has none
 * @param config empty until it is first changed
 * @param domain empty until the site has learned it
 * @param changed position of the latest change; serves as the etag
 */
public record Site(
        SiteId id,
        String displayName,
        SiteSettings settings,
        @AddedLater(level = 2) FeatureLevel featureLevel,
        @AddedLater(level = 4) Optional<SecuritySettings> security,
        @AddedLater(level = 4) Optional<Branding> branding,
        @AddedLater(level = 5) Optional<SharedAddress> sharedAddress,
        @AddedLater(level = 5) Optional<SiteConfig> config,
        @AddedLater(level = 7) Optional<SiteDomain> domain,
        LogPosition changed)
        implements Former {

    public Site {
        Identifier.requireText("display name", displayName, Pool.MAX_DESCRIPTION);
    }

    /** A site with the default security settings. */
    public Site(SiteId id, String displayName, SiteSettings settings, FeatureLevel featureLevel, LogPosition changed) {
        this(
                id,
                displayName,
                settings,
                featureLevel,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                changed);
    }

    /** The security settings that are in effect. */
    public SecuritySettings securitySettings() {
        SecuritySettings stored = security.orElse(SecuritySettings.DEFAULTS);
        return featureLevel.covers(FeatureLevel.ALWAYS_STRICT) ? stored.withAllProtections() : stored;
    }

    /** The site with other security settings. */
    public Site with(SecuritySettings newSecurity, LogPosition position) {
        Optional<SecuritySettings> own = Optional.of(newSecurity).filter(not(SecuritySettings.DEFAULTS::equals));
        return new Site(
                id, displayName, settings, featureLevel, own, branding, sharedAddress, config, domain, position);
    }

    /** The site with another branding. */
    public Site with(Branding newBranding, LogPosition position) {
        Optional<Branding> own = Optional.of(newBranding).filter(not(Branding.NONE::equals));
        return new Site(
                id, displayName, settings, featureLevel, security, own, sharedAddress, config, domain, position);
    }

    /** The site with another shared address, or without one. */
    public Site withSharedAddress(Optional<SharedAddress> address, LogPosition position) {
        return new Site(id, displayName, settings, featureLevel, security, branding, address, config, domain, position);
    }

    /** The site with another configuration, which has an etag of its own. */
    public Site withConfig(Optional<SiteConfig> newConfig) {
        return new Site(
                id, displayName, settings, featureLevel, security, branding, sharedAddress, newConfig, domain, changed);
    }

    /**
     * The site with the domain that it has, or else with that of its configuration, or else with a reported one. It is
     * no setting, so the etag stays.
     */
    public Site withDomainOr(Optional<SiteDomain> reported) {
        SiteConfig present = config.orElse(SiteConfig.NONE);
        Optional<SiteDomain> own = Stream.of(domain, SiteDomain.of(present), reported)
                .flatMap(Optional::stream)
                .reduce(SiteDomain::completedBy)
                .map(first -> first.withShortNameIn(present));
        return new Site(
                id, displayName, settings, featureLevel, security, branding, sharedAddress, config, own, changed);
    }

    /** The site with other settings. */
    public Site with(String newName, SiteSettings newSettings, LogPosition position) {
        return new Site(
                id, newName, newSettings, featureLevel, security, branding, sharedAddress, config, domain, position);
    }

    /** The site at another feature level. */
    public Site with(FeatureLevel newLevel, LogPosition position) {
        return new Site(
                id, displayName, settings, newLevel, security, branding, sharedAddress, config, domain, position);
    }
}
