package io.usher.core.state;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.placement.Ranking;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rankings of all pools. This is an index: every change of a pool, a host or a session has to call its method. */
final class Rankings {

    private final Hosts hosts;
    private final Sessions sessions;
    private final Bindings bindings;
    private final SortedMap<PoolId, PoolRanking> byPool = new TreeMap<>();
    // The order of processing does not matter.
    private final Set<HostId> unsettled = new LinkedHashSet<>();

    Rankings(Hosts hosts, Sessions sessions, Bindings bindings) {
        this.hosts = hosts;
        this.sessions = sessions;
        this.bindings = bindings;
    }

    Ranking of(PoolId pool) {
        return existing(pool);
    }

    /**
     * The ranking of the hosts of a pool that carry some labels. Created at the first request, which costs a walk
     * through the pool, and kept up to date from then on. Readers may call this at the same time.
     */
    synchronized Ranking of(PoolId pool, List<Label> labels) {
        return labels.isEmpty()
                ? existing(pool)
                : existing(pool)
                        .narrowed(
                                labels,
                                narrow ->
                                        hosts.of(pool).forEach(host -> narrow.update(host, sessions.seats(host.id()))));
    }

    /** Changed settings, of the pool or of the site, change the scores of all hosts. */
    void poolChanged(Pool pool, HostPolicy siteHosts, FeatureLevel level) {
        PoolRanking ranking = new PoolRanking(pool, siteHosts, level, bindings);
        ranking.follow(hosts.health().of(pool.id()));
        hosts.of(pool.id()).forEach(host -> ranking.update(host, sessions.seats(host.id())));
        byPool.put(pool.id(), ranking);
    }

    void poolDeleted(PoolId pool) {
        byPool.remove(pool);
    }

    void hostChanged(Host host) {
        rank(host);
        followHealth(host.pool());
    }

    private void followHealth(PoolId pool) {
        if (existing(pool).follow(hosts.health().of(pool))) {
            hosts.of(pool).stream().filter(host -> !host.isHealthy()).forEach(this::rank);
        }
    }

    private void rank(Host host) {
        existing(host.pool()).update(host, sessions.seats(host.id()));
    }

    /**
     * The seats or the owner of a host changed. One command may end hundreds of sessions of a host, which is ranked
     * once, by {@link #settle()}.
     */
    void seatsChanged(HostId host) {
        unsettled.add(host);
    }

    /** To be called when all events of a command are written, before a ranking is read. */
    void settle() {
        if (!unsettled.isEmpty()) {
            unsettled.forEach(host -> hosts.find(host).ifPresent(this::rank));
            unsettled.clear();
        }
    }

    /** To be called once the table of hosts no longer has it. */
    void hostRemoved(Host host) {
        existing(host.pool()).remove(host.id());
        followHealth(host.pool());
    }

    private PoolRanking existing(PoolId pool) {
        PoolRanking ranking = byPool.get(pool);
        if (ranking == null) {
            throw new Fault("pool " + pool + " has no ranking");
        }
        return ranking;
    }
}
