package io.usher.node.api.counts;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import java.util.Collection;

/**
 * A pool with the sums over its hosts.
 *
 * @param hosts hosts that belong to it
 * @param open hosts that are up and accept new sessions
 * @param lost hosts whose agents have stopped answering
 * @param unhealthy hosts that are up, but on which logons do not work
 * @param sessions live sessions on them
 * @param seats seats of the hosts that are up and of the open ones
 * @param waiting places in its queue
 */
public record PoolCounts(
        Pool pool,
        int hosts,
        int open,
        int lost,
        int unhealthy,
        int sessions,
        Seats seats,
        int waiting,
        PowerCounts power,
        CloneCounts clones) {

    /**
     * Seats of a pool.
     *
     * @param up seats of the hosts that are up, whether taken or not
     * @param open seats of the open hosts
     * @param free seats of the open hosts that are not taken
     */
    public record Seats(long up, long open, long free) {}

    /** Counts the hosts that run and are unhealthy. Those that are lost or off have their own counts. */
    public static int unhealthy(Collection<Host> hosts) {
        return (int) hosts.stream()
                .filter(host -> host.isReady() && !host.isHealthy())
                .count();
    }

    /** Computes the sums; reads each host of the pool. */
    public static PoolCounts of(Pool pool, BrokerView view) {
        int hosts = 0;
        int open = 0;
        int lost = 0;
        int sessions = 0;
        long seats = 0;
        long openSeats = 0;
        long free = 0;
        for (Host host : view.hostsOf(pool.id())) {
            hosts++;
            sessions += view.seats(host.id()).taken();
            if (!host.isReady()) {
                lost += host.isLost() ? 1 : 0;
                continue;
            }
            SeatUse use = SeatUse.shown(view, host);
            seats += use.seats();
            if (host.isOpen()) {
                open++;
                openSeats += use.seats();
                free += use.free();
            }
        }
        int waiting = view.queueOf(pool.id()).size();
        return new PoolCounts(
                pool,
                hosts,
                open,
                lost,
                unhealthy(view.hostsOf(pool.id())),
                sessions,
                new Seats(seats, openSeats, free),
                waiting,
                PowerCounts.of(view.hostsOf(pool.id())),
                CloneCounts.of(pool, view));
    }
}
