package io.usher.core.placement;

import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.SeatCost;

/**
 * A host with the figures that placement needs.
 *
 * @param policy settings in effect
 * @param taken seats taken, pending ones included
 * @param pending logons in progress, as the logon limit of the host counts them
 * @param inFlight seats that the host's load report does not cover yet
 * @param seatCost cost of a session in its pool
 * @param bound whether it belongs to another user or device than the one who asks
 * @param failsOpen whether it is a last resort even if it is unhealthy
 */
public record Candidate(
        Host host,
        EffectiveHostPolicy policy,
        int taken,
        int pending,
        int inFlight,
        SeatCost seatCost,
        boolean bound,
        boolean failsOpen) {

    /** A candidate whose pool does not fail open. */
    public Candidate(
            Host host,
            EffectiveHostPolicy policy,
            int taken,
            int pending,
            int inFlight,
            SeatCost seatCost,
            boolean bound) {
        this(host, policy, taken, pending, inFlight, seatCost, bound, false);
    }

    public HostId id() {
        return host.id();
    }

    int maxSessions() {
        return policy.maxSessions().value();
    }

    int weight() {
        return policy.weight().value();
    }
}
