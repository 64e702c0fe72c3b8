package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.pool.Pool;
import java.util.Optional;

/**
 * Replaces the settings of the site.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateSite(Optional<LogPosition> expected, String displayName, SiteSettings settings) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public UpdateSite {
        Pool.requireDescription(displayName);
    }
}
