package io.usher.core.command;

import io.usher.core.model.pool.PoolId;

/** Lets a pool create and delete machines again, after failed clones or a restore. */
public record ResumePool(PoolId id) implements Command {}
