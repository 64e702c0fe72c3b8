package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;

/** Adds a pool. Refused when the id is taken. */
public record CreatePool(PoolId id, String description, PoolSettings settings) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public CreatePool {
        Pool.requireDescription(description);
    }

    @Override
    public FeatureLevel needs() {
        return settings.needs();
    }
}
