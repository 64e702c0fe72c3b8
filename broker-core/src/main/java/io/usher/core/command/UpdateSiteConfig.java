package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.SignInMethod;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the configuration of the site.
 *
 * @param expected the etag of the configuration that the caller has seen; empty to overwrite any version
 * @param wanted fingerprint of what the caller sent: a retry reads another state, and seals with another nonce
 * @param endedMethods the methods that the change removes or replaces, whose sign-ins end with it
 */
public record UpdateSiteConfig(
        Optional<LogPosition> expected,
        List<ConfigEntry> entries,
        long wanted,
        @AddedLater(level = 6) List<SignInMethod> endedMethods)
        implements Command {

    public UpdateSiteConfig {
        entries = SiteConfig.requireValid(entries);
        endedMethods = List.copyOf(endedMethods);
    }

    /** A change that ends no sign-ins. */
    public UpdateSiteConfig(Optional<LogPosition> expected, List<ConfigEntry> entries, long wanted) {
        this(expected, entries, wanted, List.of());
    }

    /** Its decision relies on a founded site, and there is none at the level of the empty state. */
    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SITE_CONFIG;
    }

    @Override
    public Command asked() {
        return new UpdateSiteConfig(Optional.empty(), List.of(), wanted);
    }
}
