package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.pool.Pool;

/**
 * Founds the site under its id. Refused when the site is founded already.
 *
 * @param featureLevel the first level of the site
 */
public record FoundSite(
        SiteId id,
        String displayName,
        SiteSettings settings,
        @AddedLater(level = 2) FeatureLevel featureLevel) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public FoundSite {
        Pool.requireDescription(displayName);
    }

    /** Founds the site at the first feature level. */
    public FoundSite(SiteId id, String displayName, SiteSettings settings) {
        this(id, displayName, settings, FeatureLevel.FIRST);
    }
}
