package io.usher.core.command;

import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;

/**
 * Adds an agentless host, whose state gateways report. Hosts with an agent register instead.
 *
 * @param settings with the address of the host
 */
public record AddHost(HostId id, PoolId pool, HostSettings settings) implements Command {

    public AddHost {
        if (settings.agentlessAddress().isEmpty()) {
            throw new IllegalArgumentException("a host without an agent must have an address");
        }
    }
}
