package io.usher.core.decide.power;

import io.usher.core.decide.clone.PoolClones;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.HostPower;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the open hosts of a pool that get users last, so that they can empty. */
record SurplusHosts(PoolRules rules, PoolClones clones) {
    /**
     * Those that are left once the fullest ones have room for all sessions and for the next user. Outdated clones are
     * among them while any other host has a seat, and a clone on trial always is.
     */
    SortedSet<HostId> among(Collection<Host> hosts, int minimum, int spareSeats) {
        List<Host> open = hosts.stream().filter(Host::isOpen).toList();
        boolean hasCurrentSeat = open.stream().anyMatch(host -> clones.isCurrent(host) && rules.seats(host) > 0);
        Predicate<Host> isWanted = host -> hasCurrentSeat ? clones.isCurrent(host) : !clones.isOnTrial(host);
        SortedSet<HostId> surplus = unneeded(open.stream().filter(isWanted).toList(), minimum, spareSeats);
        open.stream().filter(isWanted.negate()).forEach(host -> surplus.add(host.id()));
        return surplus;
    }

    private SortedSet<HostId> unneeded(List<Host> open, int minimum, int spareSeats) {
        List<Host> fullestFirst = open.stream()
                .sorted(Comparator.comparing(HostOrder::isSuspect)
                        .thenComparing(host -> !rules.runsAnyway(host))
                        .thenComparingLong(host -> -rules.taken(host))
                        .thenComparing(host ->
                                host.power().flatMap(HostPower::idleSince).isPresent()))
                .toList();
        long missingSeats = open.stream().mapToLong(rules::taken).sum() + Math.max(1, spareSeats);
        int missingHosts = minimum;
        SortedSet<HostId> surplus = new TreeSet<>();
        for (Host host : fullestFirst) {
            if (missingSeats <= 0 && missingHosts <= 0 && !rules.runsAnyway(host)) {
                surplus.add(host.id());
            }
            missingSeats -= rules.taken(host) + rules.seats(host);
            missingHosts--;
        }
        return surplus;
    }
}
