package io.usher.core.state.table;

import io.usher.core.model.LogTime;
import io.usher.core.model.health.PoolHealth;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds hosts by their health. Follows from the hosts alone. */
public final class HealthIndex {

    private final DeadlineIndex<LogTime, HostId> deadlines = new DeadlineIndex<>();
    private final SortedMap<PoolId, PoolHealth> pools = new TreeMap<>();
    private final SortedMap<String, SortedSet<HostId>> avoided = new TreeMap<>();

    public void add(Host host) {
        pools.put(host.pool(), of(host.pool()).plus(PoolHealth.of(host)));
        host.status().health().ifPresent(health -> {
            health.until().ifPresent(until -> deadlines.add(until, host.id()));
            for (String user : health.logons().avoidedBy()) {
                avoided.computeIfAbsent(user, first -> new TreeSet<>()).add(host.id());
            }
        });
    }

    /** Removes a host as it was added. */
    public void remove(Host host) {
        pools.put(host.pool(), of(host.pool()).minus(PoolHealth.of(host)));
        pools.remove(host.pool(), PoolHealth.NONE);
        host.status().health().ifPresent(health -> {
            health.until().ifPresent(until -> deadlines.remove(until, host.id()));
            for (String user : health.logons().avoidedBy()) {
                avoided.computeIfPresent(user, (name, hosts) -> {
                    hosts.remove(host.id());
                    return hosts.isEmpty() ? null : hosts;
                });
            }
        });
    }

    public PoolHealth of(PoolId pool) {
        return pools.getOrDefault(pool, PoolHealth.NONE);
    }

    /** The hosts on which a logon of the user has failed lately. */
    public List<HostId> avoidedBy(UserName user, NameForm names) {
        // Every assignment asks, and mostly nothing has failed.
        SortedSet<HostId> hosts = avoided.isEmpty() ? null : avoided.get(names.user(user));
        return hosts == null ? List.of() : List.copyOf(hosts);
    }

    public Optional<LogTime> nextDeadline() {
        return deadlines.next();
    }

    public List<HostId> due(LogTime now, int limit) {
        return deadlines.due(now, limit);
    }
}
