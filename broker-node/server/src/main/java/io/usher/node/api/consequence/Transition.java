package io.usher.node.api.consequence;

import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.state.BrokerView;
import io.usher.core.state.draft.Draft;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state before a change and after it.
 *
 * @param after has the new settings; for sessions, bindings and removed hosts, see the events
 */
record Transition(BrokerView before, Draft after, LogTime now) {

    <E extends Event> List<E> events(Class<E> type) {
        return after.events().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** A pool that exists on both sides. */
    record PoolChange(Pool was, Pool is) {}

    List<PoolChange> pools() {
        return events(Event.PoolChanged.class).stream()
                .flatMap(event -> before.pool(event.pool().id()).map(was -> new PoolChange(was, event.pool())).stream())
                .toList();
    }

    /** The hosts whose own settings or whose pool's have changed, as they are afterwards. */
    Collection<Host> hosts() {
        SortedMap<HostId, Host> hosts = new TreeMap<>();
        pools().forEach(pool -> before.hostsOf(pool.is().id()).forEach(host -> hosts.put(host.id(), host)));
        events(Event.HostChanged.class).forEach(event -> hosts.put(event.host().id(), event.host()));
        return hosts.values();
    }
}
