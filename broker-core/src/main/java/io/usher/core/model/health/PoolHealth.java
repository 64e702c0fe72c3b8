package io.usher.core.model.health;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.PowerState;

/**
 * The hosts of a pool that administrators have enabled, by health.
 *
 * @param healthy running hosts that are not unhealthy
 * @param unhealthy the other running hosts
 * @param startable hosts whose machine is off or in transition, and that were not unhealthy when they last ran
 */
public record PoolHealth(int healthy, int unhealthy, int startable) {

    public static final PoolHealth NONE = new PoolHealth(0, 0, 0);

    /** With this many unhealthy hosts, one more machine would most likely be unhealthy too. */
    public static final int COMMON_CAUSE = 3;

    /** The share of one host. */
    public static PoolHealth of(Host host) {
        if (host.settings().logonControl() != LogonControl.ENABLED || host.isLost()) {
            return NONE;
        }
        if (host.isReady()) {
            return host.isHealthy() ? new PoolHealth(1, 0, 0) : new PoolHealth(0, 1, 0);
        }
        return host.isHealthy() && host.powerState() != PowerState.FAILED ? new PoolHealth(0, 0, 1) : NONE;
    }

    public PoolHealth plus(PoolHealth other) {
        return new PoolHealth(healthy + other.healthy, unhealthy + other.unhealthy, startable + other.startable);
    }

    public PoolHealth minus(PoolHealth other) {
        return new PoolHealth(healthy - other.healthy, unhealthy - other.unhealthy, startable - other.startable);
    }

    /**
     * Whether unhealthy hosts take the users for whom no other host has a seat. When most hosts are unhealthy they
     * probably share a cause, such as a file server or a faulty check, and that must not close the pool.
     */
    public boolean failsOpen(PoolSettings settings) {
        boolean awaitsMachine = settings.powerPolicy().isAutomatic() && startable > 0 && unhealthy < COMMON_CAUSE;
        return unhealthy > healthy && !awaitsMachine;
    }
}
