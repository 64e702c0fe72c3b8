package io.usher.node.http;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import io.usher.core.state.SeatUse;
import io.usher.node.api.counts.PoolCounts;
import io.usher.node.api.counts.PowerCounts;
import java.util.List;

/**
 * The load of a pool.
 *
 * @param up hosts whose agents are connected
 * @param lost hosts that are silent although they should be running
 * @param open hosts that are up and accept new sessions
 * @param sessions live sessions
 * @param pending live sessions whose user has not arrived yet
 * @param seats seats of the open hosts, whether taken or not
 * @param free seats that are not taken
 * @param waiting users in the queue of the pool
 */
record PoolLevel(
        PoolId pool,
        int up,
        int lost,
        int unhealthy,
        int open,
        int sessions,
        int pending,
        long seats,
        long free,
        int waiting,
        PowerCounts power) {

    /** Returns the load of each pool; reads every host, but no session. */
    static List<PoolLevel> of(BrokerView view) {
        return view.pools().stream().map(pool -> of(pool.id(), view)).toList();
    }

    private static PoolLevel of(PoolId pool, BrokerView view) {
        int up = 0;
        int lost = 0;
        int open = 0;
        int sessions = 0;
        int pending = 0;
        long seats = 0;
        long free = 0;
        for (Host host : view.hostsOf(pool)) {
            SeatCount count = view.seats(host.id());
            sessions += count.taken();
            pending += count.pending();
            if (!host.isReady()) {
                lost += host.isLost() ? 1 : 0;
                continue;
            }
            up++;
            if (host.isOpen()) {
                open++;
                SeatUse use = SeatUse.shown(view, host);
                seats += use.seats();
                free += use.free();
            }
        }
        return new PoolLevel(
                pool,
                up,
                lost,
                PoolCounts.unhealthy(view.hostsOf(pool)),
                open,
                sessions,
                pending,
                seats,
                free,
                view.queueOf(pool).size(),
                PowerCounts.of(view.hostsOf(pool)));
    }
}
