package io.usher.core.forecast;

import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolId;

/** An event that a forecast assumes. */
public sealed interface Supposition {

    /** A host stops responding permanently and is declared lost. */
    record HostLost(HostId host) implements Supposition {}

    /** The logon control of a host changes. */
    record LogonsControlled(HostId host, LogonControl control) implements Supposition {}

    /** The balancing method of a pool changes. */
    record MethodChanged(PoolId pool, BalancingMethod method) implements Supposition {}
}
