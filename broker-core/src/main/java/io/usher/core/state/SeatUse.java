package io.usher.core.state;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;

/**
 * The free and taken seats of a host.
 *
 * @param seats total, taken or not
 * @param taken may exceed the total, where the limit of a host was lowered
 */
public record SeatUse(long seats, long taken) {

    /**
     * The seats of one host. A dedicated one is a single seat, whatever its limit. It is taken while it has an owner,
     * connected or not, or any session. At feature level 1 it counts like others.
     */
    public static SeatUse of(BrokerView view, Host host) {
        Pool pool = view.pool(host.pool()).orElseThrow();
        long sessions = view.seats(host.id()).taken();
        if (host.hasOwnersFiles() || host.isWrongKind(pool.settings(), view.featureLevel())) {
            return new SeatUse(1, 1);
        }
        boolean isOneSeat =
                pool.settings().dedication().isOn() && view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS);
        if (!isOneSeat) {
            return new SeatUse(view.policyOf(host).maxSessions().value(), sessions);
        }
        return new SeatUse(1, sessions > 0 || view.bindings().isInForce(pool, host.id()) ? 1 : 0);
    }

    /**
     * The seats to show to administrators. In addition to {@link #of}, on which decisions in old logs depend, a host
     * that is reset after each user is one seat.
     */
    public static SeatUse shown(BrokerView view, Host host) {
        SeatUse use = of(view, host);
        return view.pool(host.pool()).orElseThrow().settings().powerPolicy().resetAfterLogOff()
                ? new SeatUse(1, Math.min(1, use.taken))
                : use;
    }

    /** The number of free seats. */
    public long free() {
        return Math.max(0, seats - taken);
    }
}
