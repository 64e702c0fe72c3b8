package io.usher.core.decide;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;

/**
 * The use of hosts, in the figures that notifications measure.
 *
 * @param seats of open hosts, and of those that would be open if they were running
 * @param seated those of them that are taken
 */
record PoolUsage(long hosts, long lostHosts, long seats, long seated, long sessions, long stoppedSchedules) {

    private static final PoolUsage NONE = new PoolUsage(0, 0, 0, 0, 0, 0);
    private static final SeatUse NO_SEATS = new SeatUse(0, 0);
    private static final long PERCENT = 100;

    static PoolUsage of(BrokerView view, PoolId pool) {
        long stopped = view.schedules().stream()
                .filter(schedule -> schedule.settings().pool().equals(pool))
                .filter(schedule -> schedule.progress().givenUp())
                .count();
        PoolUsage usage = new PoolUsage(0, 0, 0, 0, 0, stopped);
        for (Host host : view.hostsOf(pool)) {
            SeatUse use = host.isOpen() || isResting(host) ? SeatUse.of(view, host) : NO_SEATS;
            usage = usage.plus(new PoolUsage(
                    1,
                    host.isLost() ? 1 : 0,
                    use.seats(),
                    use.taken(),
                    view.seats(host.id()).taken(),
                    0));
        }
        return usage;
    }

    static PoolUsage of(BrokerView view) {
        return view.pools().stream().map(pool -> of(view, pool.id())).reduce(NONE, PoolUsage::plus);
    }

    private static boolean isResting(Host host) {
        return host.powerState() != PowerState.ON
                && host.powerState() != PowerState.FAILED
                && host.settings().logonControl() == LogonControl.ENABLED;
    }

    private PoolUsage plus(PoolUsage other) {
        return new PoolUsage(
                hosts + other.hosts,
                lostHosts + other.lostHosts,
                seats + other.seats,
                seated + other.seated,
                sessions + other.sessions,
                stoppedSchedules + other.stoppedSchedules);
    }

    /** The taken seats as a percentage. */
    int percent() {
        if (seats == 0) {
            return hosts == 0 ? 0 : (int) PERCENT;
        }
        return (int) Math.min(Integer.MAX_VALUE, PERCENT * seated / seats);
    }
}
