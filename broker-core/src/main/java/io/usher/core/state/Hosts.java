package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.table.DeadlineIndex;
import io.usher.core.state.table.HealthIndex;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The table of hosts with their sessions, and its index by pool. */
final class Hosts {

    // Looked up by key alone: a search in a tree of 10,000 hosts would miss the processor's cache at every step.
    private final Map<HostId, HostSeats> rows = new LinkedHashMap<>();
    private final SortedMap<HostId, Host> inOrder = new TreeMap<>();
    private final SortedMap<PoolId, SortedMap<HostId, Host>> byPool = new TreeMap<>();
    // Times at which the failed logons of hosts are forgotten.
    private final DeadlineIndex<LogTime, HostId> failing = new DeadlineIndex<>();

    private final HealthIndex health = new HealthIndex();

    HealthIndex health() {
        return health;
    }

    Optional<LogTime> nextForgetting() {
        return failing.next();
    }

    /** Hosts whose failed logons are to be forgotten, the earliest first. */
    List<Host> toForget(LogTime now, int limit) {
        return failing.due(now, limit).stream()
                .map(id -> find(id).orElseThrow())
                .toList();
    }

    Optional<Host> find(HostId id) {
        HostSeats row = rows.get(id);
        return row == null ? Optional.empty() : Optional.of(row.host());
    }

    Collection<Host> all() {
        return inOrder.values();
    }

    Collection<Host> of(PoolId pool) {
        SortedMap<HostId, Host> hosts = byPool.get(pool);
        return hosts == null ? List.of() : hosts.values();
    }

    /** The host with the sessions on it. */
    Optional<HostSeats> seats(HostId id) {
        return Optional.ofNullable(rows.get(id));
    }

    /** Writes a host. */
    void put(Host host) {
        find(host.id()).ifPresent(this::unindex);
        rows.computeIfAbsent(host.id(), id -> new HostSeats(host)).put(host);
        health.add(host);
        inOrder.put(host.id(), host);
        if (host.status().failures().failedLogons() > 0) {
            failing.add(host.status().failures().forgotten(), host.id());
        }
        byPool.computeIfAbsent(host.pool(), pool -> new TreeMap<>()).put(host.id(), host);
    }

    /** Removes a host without sessions. */
    void remove(HostId id) {
        HostSeats row = rows.remove(id);
        if (row == null) {
            return;
        }
        int taken = row.count().taken();
        if (taken > 0) {
            throw new Fault("host " + id + " was removed with " + taken + " sessions");
        }
        inOrder.remove(id);
        unindex(row.host());
        byPool.computeIfPresent(row.host().pool(), (pool, hosts) -> {
            hosts.remove(id);
            return hosts.isEmpty() ? null : hosts;
        });
    }

    private void unindex(Host host) {
        health.remove(host);
        failing.remove(host.status().failures().forgotten(), host.id());
    }
}
