package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceSettings;
import java.util.Optional;

/**
 * Replaces a resource's settings.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateResource(ResourceId id, Optional<LogPosition> expected, ResourceSettings settings)
        implements Command {

    @Override
    public FeatureLevel needs() {
        return settings.filter().needs();
    }
}
