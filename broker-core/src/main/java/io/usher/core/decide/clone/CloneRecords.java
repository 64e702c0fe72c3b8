package io.usher.core.decide.clone;

import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Gives each pool one host for each machine that it may create. Those without a machine are ABSENT, so that placement,
 * the queue and power management treat them like hosts that are off.
 */
public final class CloneRecords {
    /** Active Directory allows 15 characters, of which the number takes five. */
    private static final int MAX_PREFIX = 10;

    private final BrokerView view;
    private final LogPosition position;
    private final LogTime now;

    /** Pools with similar ids share a prefix. */
    private final SortedSet<HostId> added = new TreeSet<>();

    public CloneRecords(BrokerView view, LogPosition position, LogTime now) {
        this.view = view;
        this.position = position;
        this.now = now;
    }

    /** Adds or removes absent hosts to meet the maximum, given the pool's hosts as the review leaves them. */
    public List<Event> adjust(Pool pool, Collection<Host> hosts) {
        long missing = pool.settings().powerPolicy().machineLimit()
                - hosts.stream().filter(Host::isFromTemplate).count();
        if (missing >= 0) {
            return add(pool, missing);
        }
        return hosts.stream()
                .filter(Host::isAbsent)
                .map(Host::id)
                .filter(id -> view.bindings().find(id).isEmpty())
                .sorted(Comparator.reverseOrder())
                .limit(-missing)
                .<Event>map(Event.HostRemoved::new)
                .toList();
    }

    private List<Event> add(Pool pool, long missing) {
        long room = Math.min(missing, Limits.HOSTS - view.hosts().size() - added.size());
        List<Event> events = new ArrayList<>();
        for (int number = 1; events.size() < room && number <= PowerPolicy.MAX_MACHINES; number++) {
            HostId id = name(pool.id(), number);
            if (isFree(id) && added.add(id)) {
                events.add(new Event.HostChanged(Host.absent(id, pool.id(), position, now), HostChange.CREATED));
            }
        }
        return events;
    }

    /** The host that a pool may have had under this id in a history that is lost. */
    public Optional<Host> forgotten(PoolId pool, HostId id) {
        boolean isOfPool = IntStream.rangeClosed(1, PowerPolicy.MAX_MACHINES)
                .anyMatch(number -> name(pool, number).equals(id));
        return isOfPool && isFree(id) && view.hosts().size() < Limits.HOSTS
                ? Optional.of(Host.absent(id, pool, position, now))
                : Optional.empty();
    }

    private static HostId name(PoolId pool, int number) {
        String prefix = pool.value().substring(0, Math.min(pool.value().length(), MAX_PREFIX));
        String digits = Integer.toString(number);
        return new HostId(
                (prefix + "-").replaceAll("[.-]+", "-") + "0".repeat(Math.max(0, 3 - digits.length())) + digits);
    }

    /** A host that was removed may come back, and its owner waits for that. */
    private boolean isFree(HostId id) {
        return view.host(id).isEmpty()
                && view.bindings().find(id).isEmpty()
                && view.security()
                        .enrollments()
                        .of(JoinPurpose.HOST, id.value())
                        .isEmpty();
    }
}
