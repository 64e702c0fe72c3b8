package io.usher.core.command;

import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;

/** Dedicates a host of a pool to an owner. Refused when either has a binding there already. */
public record CreateBinding(PoolId pool, HostId host, BindingOwner owner) implements Command {}
