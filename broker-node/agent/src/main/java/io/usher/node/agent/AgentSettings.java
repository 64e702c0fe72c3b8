package io.usher.node.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of an agent.
 *
 * @param host the host that it represents
 * @param brokers addresses of brokers, host:port, at least one; any of them will do at any time, and announces the
 *     others
 * @param timing intervals and time limits
 * @param endOutsideLease whether all sessions end when the host's lease has run out. Only then has a user at most one
 *     running session while a host is isolated. It has no effect while the agent is not running
 * @param brokerMemory file for the brokers that are announced; empty for none
 * @param xrdp present if xrdp runs the sessions of the host
 * @param useRecord file in which it records who has used the host; empty for none
 */
public record AgentSettings(
        ProposedHost host,
        List<String> brokers,
        Timing timing,
        boolean endOutsideLease,
        Optional<Path> brokerMemory,
        Optional<XrdpHost> xrdp,
        Optional<Path> useRecord) {
    public AgentSettings {
        brokers = List.copyOf(brokers);
        if (brokers.isEmpty()) {
            throw new IllegalArgumentException("expected the address of at least one broker, found none");
        }
    }

    /** Settings of an agent that lets the users of an isolated host continue to work. */
    public AgentSettings(ProposedHost host, List<String> brokers, Timing timing) {
        this(host, brokers, timing, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * A host as its agent registers it. The site keeps the settings of a host that it knows already; weight and seats
     * apply to new hosts.
     *
     * @param id id of the host
     * @param pool pool it belongs to
     * @param endpoint gives the present address for clients, host:port; must not block
     * @param weight share of sessions compared with other hosts, 1 to 10000; 0 for the default
     * @param maxSessions seats; 0 for the limit of the pool
     */
    public record ProposedHost(HostId id, PoolId pool, Supplier<String> endpoint, int weight, int maxSessions) {

        /** A host whose address does not change. */
        public ProposedHost(HostId id, PoolId pool, String endpoint, int weight, int maxSessions) {
            this(id, pool, () -> endpoint, weight, maxSessions);
        }
    }

    /**
     * Intervals and time limits.
     *
     * @param observe time between two observations of the sessions
     * @param redemption how long a user waits for a broker's answer before the host's own lease decides
     * @param arrival how long an admitted user may take to have a session, not counting the time in which the client is
     *     connected
     * @param inventory longest time between two inventories, even if nothing changed
     */
    public record Timing(Duration observe, Duration redemption, Duration arrival, Duration inventory) {
        /** Defaults for a real host. */
        public static final Timing DEFAULT = new Timing(
                Duration.ofSeconds(1), Duration.ofMillis(1500), Duration.ofMinutes(1), Duration.ofSeconds(30));
    }
}
