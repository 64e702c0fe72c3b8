package io.usher.core.command;

import io.usher.core.model.pool.PoolId;

/** Removes a pool. Refused while hosts or resources belong to it. */
public record DeletePool(PoolId id) implements Command {}
