package io.usher.core.command;

import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;

/**
 * Sets who may log on to the hosts of a pool, on all of them at once.
 *
 * @param belowMinimum whether fewer hosts of the pool may stay open than its policy requires
 */
public record ControlPoolLogons(PoolId pool, LogonControl control, boolean belowMinimum) implements Command {}
