package io.usher.core.decide.power;

import io.usher.core.decide.clone.PoolClones;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Deletes the clones that the settings of a pool no longer ask for: those above the maximum, and outdated ones. */
record CloneReplacement(PoolPlan plan, PoolRules rules, PoolClones clones, PowerPolicy policy) {
    /** A tenth of the machines is replaced at a time. */
    private static final int BATCHES = 10;

    void run(int minimum, int spareSeats) {
        if (clones.machines() == 0) {
            return;
        }
        long excess = clones.machines() - count(CloneReplacement::isDeleting) - policy.machineLimit();
        for (Host host : lastFirst(host -> host.cloned().isPresent())) {
            if (excess > 0 && plan.delete(host, PowerCause.TEMPLATE)) {
                excess--;
            }
        }
        if (count(clones::isOutdated) > 0) {
            replace(minimum, spareSeats);
        }
    }

    /** The spare seats on current hosts. An outdated host with users empties only if new users have another seat. */
    int spareSeats(int configured) {
        boolean needsAlternative =
                count(host -> clones.isOutdated(host) && rules.taken(host) > 0 && plan.free(host) > 0) > 0;
        return Math.max(configured, needsAlternative ? 1 : 0);
    }

    /** New before old, unless the pool is full. */
    private void replace(int minimum, int spareSeats) {
        long batch = Math.max(1, clones.machines() / BATCHES);
        long deleting = count(CloneReplacement::isDeleting);
        long room = batch - deleting - count(CloneReplacement::isNew);
        Predicate<Host> isCurrent = host -> clones.isCurrent(host) && rules.isRunning(host);
        while (room > 0 && isShort(isCurrent, minimum, spareSeats(spareSeats)) && plan.create(PowerCause.TEMPLATE)) {
            room--;
        }
        boolean needsRoom = clones.isFull() && clones.isWorking() && isShort(isCurrent, minimum, spareSeats);
        long spareHosts = count(Host::isOpen) - minimum;
        long extraSeats = freeSeats(Host::isOpen) - spareSeats;
        for (Host host : lastFirst(clones::isOutdated)) {
            long seats = plan.free(host);
            boolean isNeeded = host.isOpen() && (spareHosts < 1 || (seats > 0 && seats > extraSeats));
            boolean mayGo = deleting < batch && (!isNeeded || (needsRoom && room > 0));
            if (mayGo && plan.delete(host, PowerCause.TEMPLATE)) {
                deleting++;
                room--;
                spareHosts -= host.isOpen() ? 1 : 0;
                extraSeats -= seats;
            }
        }
    }

    private boolean isShort(Predicate<Host> hosts, int minimum, int spareSeats) {
        return count(hosts) < minimum || freeSeats(hosts) < spareSeats;
    }

    private long count(Predicate<Host> hosts) {
        return plan.hosts().stream().filter(hosts).count();
    }

    private long freeSeats(Predicate<Host> hosts) {
        return plan.hosts().stream().filter(hosts).mapToLong(plan::free).sum();
    }

    private List<Host> lastFirst(Predicate<Host> hosts) {
        return plan.hosts().stream()
                .filter(hosts)
                .sorted(Comparator.comparing(Host::id).reversed())
                .toList();
    }

    private static boolean isDeleting(Host host) {
        return host.powerState() == PowerState.DELETING;
    }

    private static boolean isNew(Host host) {
        return !isDeleting(host)
                && host.cloned()
                        .filter(clone -> clone.stage() == CloneStage.NEW)
                        .isPresent();
    }
}
