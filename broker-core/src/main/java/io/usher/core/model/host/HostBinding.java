package io.usher.core.model.host;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.Former;
import io.usher.core.model.pool.PoolId;

/**
 * The binding of a host to its owner. A host has at most one owner, and an owner at most one host of a pool. It
 * outlives the host's removal: a host of that name that returns to the pool belongs to the same owner.
 *
 * @param used when the host was bound or last known to be used: when the latest session on it ended, or was found live
 * @param changed position at which it was made
 */
public record HostBinding(HostId host, PoolId pool, BindingOwner owner, LogTime used, LogPosition changed)
        implements Former {

    /** Records a use; an earlier time changes nothing. */
    public HostBinding usedAt(LogTime time) {
        return time.isAfter(used) ? new HostBinding(host, pool, owner, time, changed) : this;
    }
}
