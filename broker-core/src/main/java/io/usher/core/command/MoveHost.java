package io.usher.core.command;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;

/** Gives a host another pool. Refused while the host is up; its sessions end, and its settings stay. */
public record MoveHost(HostId id, PoolId pool) implements Command {}
