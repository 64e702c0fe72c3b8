package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import java.util.Optional;

/**
 * Replaces a pool's settings.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdatePool(PoolId id, Optional<LogPosition> expected, String description, PoolSettings settings)
        implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public UpdatePool {
        Pool.requireDescription(description);
    }

    @Override
    public FeatureLevel needs() {
        return settings.needs();
    }
}
