package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteConfig;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the configuration of the site.
 *
 * @param expected the etag of the configuration that the caller has seen; empty to overwrite any version
 * @param wanted fingerprint of what the caller sent: a retry reads another state, and seals with another nonce
 */
public record UpdateSiteConfig(Optional<LogPosition> expected, List<ConfigEntry> entries, long wanted)
        implements Command {

    public UpdateSiteConfig {
        entries = SiteConfig.requireValid(entries);
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SITE_CONFIG;
    }

    @Override
    public Command asked() {
        return new UpdateSiteConfig(Optional.empty(), List.of(), wanted);
    }
}
