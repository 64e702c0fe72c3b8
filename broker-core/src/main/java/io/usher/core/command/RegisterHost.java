package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.PoolId;
import java.util.Optional;

/**
 * Registers an agent for a host. The first registration creates the host with the proposed settings; later ones keep
 * the settings of administrators.
 *
 * @param proposed settings of a new host
 * @param sessionLimit see {@link Registration#sessionLimit()}
 * @param memory empty if the agent keeps none
 */
public record RegisterHost(
        HostId id,
        PoolId pool,
        String agentInstance,
        String endpoint,
        HostSettings proposed,
        @AddedLater(level = 3) int sessionLimit,
        @AddedLater(level = 4) HostCapabilities capabilities,
        @AddedLater(level = 7) Optional<HostMemory> memory)
        implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public RegisterHost {
        Registration.requireAgentInstance(agentInstance);
        Registration.requireEndpoint(endpoint);
        Registration.requireSessionLimit(sessionLimit);
        // Only administrators say which machine a host may switch off.
        proposed = proposed.withMachine(Optional.empty());
    }

    /** The registration of an agent that keeps no memory. */
    public RegisterHost(
            HostId id,
            PoolId pool,
            String agentInstance,
            String endpoint,
            HostSettings proposed,
            int sessionLimit,
            HostCapabilities capabilities) {
        this(id, pool, agentInstance, endpoint, proposed, sessionLimit, capabilities, Optional.empty());
    }

    /** The registration of a host without a session limit of its own. */
    public RegisterHost(HostId id, PoolId pool, String agentInstance, String endpoint, HostSettings proposed) {
        this(id, pool, agentInstance, endpoint, proposed, 0, HostCapabilities.NONE);
    }

    public RegisterHost with(Optional<HostMemory> newMemory) {
        return new RegisterHost(id, pool, agentInstance, endpoint, proposed, sessionLimit, capabilities, newMemory);
    }

    /**
     * Whether a host is already registered with these values, so that another registration would change nothing.
     *
     * @param applied the latest position of the site
     */
    public boolean isInForce(Host host, LogPosition applied) {
        Registration present = host.registration();
        return host.isUp()
                && host.pool().equals(pool)
                && present.agentInstance().equals(agentInstance)
                && present.endpoint().equals(endpoint)
                && present.sessionLimit() == sessionLimit
                && present.capabilities().equals(capabilities)
                && host.files().remembered() == memory.isPresent()
                && !host.files().unasked()
                && memory.filter(known -> known.isNews(host, applied.index())).isEmpty();
    }

    @Override
    public FeatureLevel needs() {
        if (capabilities.desktopsOnly()) {
            return FeatureLevel.DESKTOP_HOSTS;
        }
        return memory.isPresent() ? FeatureLevel.KEPT_MACHINES : Command.super.needs();
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** The same start of the same agent keeps its incarnation. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
