package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Machine;
import java.util.Optional;

/**
 * Gives a host the machine that carries its mark on the hypervisor. The site has forgotten creating it, and it may be
 * somebody's desktop.
 *
 * @param gone the machine that the host has instead, which the primary has found to exist no longer
 */
public record AdoptClone(HostId host, PoolId pool, CloneIdentity identity, Optional<Machine> gone) implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.KEPT_MACHINES;
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** A repetition is refused, since the host has the machine. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
