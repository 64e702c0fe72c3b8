package io.usher.node.gateway.agentless;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.proto.v1.HostTrust;
import java.util.Map;
import java.util.Optional;

/**
 * An agentless host, as the brokers list it.
 *
 * @param address where it serves RDP, host:port
 * @param speaker where the gateway that proxies it accepts users, host:port; empty if none does
 * @param sessions users of its sessions, by the names that gateways gave the sessions
 * @param trust its recorded identity, without fields if there is none yet; empty if a broker of 1.0.0 verifies none
 */
public record ListedHost(
        HostId id,
        PoolId pool,
        String address,
        Optional<String> speaker,
        Map<String, String> sessions,
        Optional<HostTrust> trust) {
    public ListedHost {
        sessions = Map.copyOf(sessions);
    }

    /** Whether it is the same machine in the same pool, regardless of its current state. */
    public boolean isAs(ListedHost other) {
        return id.equals(other.id) && pool.equals(other.pool) && address.equals(other.address);
    }
}
