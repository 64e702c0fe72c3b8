package io.usher.core.decide.power;

import io.usher.core.decide.assignment.Demand;
import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The hosts of one pool during a review of power, with the changes so far. Hosts that are drained or disabled are
 * neither counted nor started, stopped or reset.
 */
final class PoolPlan {

    private final BrokerView view;
    private final PowerChanges changes;
    private final LogTime now;
    private final PoolSettings settings;
    private final PowerPolicy policy;
    private final SortedMap<HostId, Host> hosts = new TreeMap<>();
    /** Seats of running and starting hosts that no user has or waits for; without the hosts that have none. */
    private final SortedMap<HostId, Long> free = new TreeMap<>();
    /** The best first. */
    private final Deque<HostId> startable = new ArrayDeque<>();

    private final SortedSet<HostId> awaited = new TreeSet<>();
    private final SortedMap<UserName, HostId> seated;

    PoolPlan(BrokerView view, PowerChanges changes, LogTime now, Pool pool) {
        this.view = view;
        this.changes = changes;
        this.now = now;
        settings = pool.settings();
        policy = settings.powerPolicy();
        seated = new TreeMap<>(Comparator.comparing(view.names()::user));
        for (Host host : view.hostsOf(pool.id())) {
            put(host.power().isPresent() ? recycled(changes.advanced(host)) : host);
        }
        hosts.values().stream()
                .filter(host -> policy.autoscale() && isEnabled(host) && mayStart(host))
                .sorted(Comparator.comparing(Host::isLost)
                        .thenComparing(host -> host.powerState() == PowerState.FAILED))
                .forEach(host -> startable.add(host.id()));
    }

    Host host(HostId id) {
        return Objects.requireNonNull(hosts.get(id));
    }

    Stream<Event> events() {
        return hosts.values().stream()
                .filter(host ->
                        !host.power().equals(view.host(host.id()).orElseThrow().power()))
                .map(PowerChanges::event);
    }

    /** Repeats a failed stop, resets a used host, and starts it afterwards unless demand decides that. */
    private Host recycled(Host host) {
        HostPower power = PowerChanges.power(host);
        if (power.state() == PowerState.FAILED && power.stopRequested()) {
            PowerAction action = power.failure().orElseThrow().action();
            return mayTakeDown(host, action) ? changes.begin(host, action, power.cause()) : host;
        }
        if (power.use() == MachineUse.RESET && power.state() == PowerState.OFF && !host.isUp()) {
            boolean isWanted = power.cause() == PowerCause.ADMINISTRATOR || (!policy.autoscale() && isEnabled(host));
            return isWanted ? changes.begin(host, PowerAction.START, power.cause()) : host;
        }
        boolean isDown = (power.state() == PowerState.OFF && policy.autoscale())
                || (power.state() == PowerState.FAILED && power.hasFailed(PowerAction.RESET) && !host.isUp());
        return needsReset(host) && (isDown || hasReported(host)) && mayTakeDown(host, PowerAction.RESET)
                ? changes.begin(host, PowerAction.RESET, PowerCause.LOG_OFF)
                : host;
    }

    /** Reserves a seat on a host that runs or is starting. */
    Optional<HostId> seat(Demand demand) {
        HostId shared = seated.get(demand.user());
        if (shared != null && settings.sessions().oneSessionPerUser()) {
            return Optional.of(shared);
        }
        Optional<HostId> found = first(free.keySet(), host -> host.isReady() && demand.fits(host))
                .or(() -> first(free.keySet(), demand::fits));
        found.ifPresent(id -> {
            free.computeIfPresent(id, (same, seats) -> seats > 1 ? seats - 1 : null);
            awaited.add(id);
            seated.put(demand.user(), id);
        });
        return found;
    }

    /** Starts a host, and reserves a seat on it. */
    Optional<HostId> startFor(Demand demand) {
        return start(host -> demand.fits(host) && seats(host) > 0, PowerCause.DEMAND) ? seat(demand) : Optional.empty();
    }

    /** Starts the user's own host, whatever the policy. A request after a failure does not wait for the pause. */
    void wake(HostId id, Demand demand) {
        Host host = host(id);
        awaited.add(id);
        if (isEnabled(host) && demand.fits(host) && PowerChanges.isStartable(host) && !hasFailedFor(host, demand)) {
            startable.remove(id);
            put(changes.begin(host, PowerAction.START, PowerCause.DEMAND));
        }
    }

    /** Whether the machine has failed to start since the user asked. */
    static boolean hasFailedFor(Host host, Demand demand) {
        return host.power()
                .filter(power -> power.state() == PowerState.FAILED && power.hasFailed(PowerAction.START))
                .filter(power -> !demand.since().isAfter(power.since()))
                .isPresent();
    }

    /** Starts and stops hosts for the minimum and the spare seats. */
    void scale(LogTime localTime) {
        int minimum = Math.max(
                Math.max(policy.minHosts(), settings.minOpenHosts()),
                policy.timetable().minimumAt(localTime));
        long running = hosts.values().stream().filter(PoolPlan::isRunning).count();
        // A lost host may be hung rather than off: it keeps its alert unless a user needs it.
        while (running < minimum && start(host -> !host.isLost(), PowerCause.MINIMUM)) {
            running++;
        }
        long spare = free.values().stream().mapToLong(Long::longValue).sum();
        while (spare < policy.spareSeats()) {
            Optional<HostId> next = first(startable, host -> !host.isLost() && seats(host) > 0);
            if (next.isEmpty()) {
                break;
            }
            start(next.get(), PowerCause.SPARE_SEATS);
            spare += seats(host(next.get()));
        }
        SortedSet<HostId> idle = policy.autoscale() ? idle(minimum) : new TreeSet<>();
        for (Host host : List.copyOf(hosts.values())) {
            host.power().ifPresent(power -> put(idle.contains(host.id()) ? waitedOrStopped(host) : needed(host)));
        }
    }

    /** The empty hosts that the pool can do without. Starting ones replace none: they may fail. */
    private SortedSet<HostId> idle(int minimum) {
        List<Host> open = hosts.values().stream().filter(Host::isOpen).toList();
        long spare = open.stream().mapToLong(this::free).sum();
        Comparator<Host> longestIdleFirst = Comparator.comparing(
                host -> PowerChanges.power(host).idleSince().orElse(now));
        List<Host> candidates = open.stream()
                .filter(host -> host.power().isPresent() && !awaited.contains(host.id()))
                .filter(host -> hasReported(host) && mayTakeDown(host, PowerAction.STOP))
                // Placement fills the first hosts first.
                .sorted(longestIdleFirst.thenComparing(Host::id, Comparator.reverseOrder()))
                .toList();
        SortedSet<HostId> idle = new TreeSet<>();
        for (Host host : candidates) {
            boolean isSpare = free(host) == 0 || spare - free(host) >= policy.spareSeats();
            if (open.size() - idle.size() > minimum && isSpare) {
                idle.add(host.id());
                spare -= free(host);
            }
        }
        return idle;
    }

    private Host waitedOrStopped(Host host) {
        HostPower power = PowerChanges.power(host);
        LogTime since = power.idleSince().orElse(now);
        return since.plus(policy.stopDelay()).isAfter(now)
                ? host.with(power.withIdleSince(Optional.of(since)))
                : changes.begin(host, PowerAction.STOP, PowerCause.IDLE);
    }

    private static Host needed(Host host) {
        HostPower power = PowerChanges.power(host);
        return power.idleSince().isPresent() ? host.with(power.withIdleSince(Optional.empty())) : host;
    }

    private boolean start(Predicate<Host> isSuitable, PowerCause cause) {
        Optional<HostId> next = first(startable, isSuitable);
        next.ifPresent(id -> start(id, cause));
        return next.isPresent();
    }

    private void start(HostId id, PowerCause cause) {
        startable.remove(id);
        put(changes.begin(host(id), PowerAction.START, cause));
    }

    private Optional<HostId> first(Collection<HostId> ids, Predicate<Host> isSuitable) {
        return ids.stream().filter(id -> isSuitable.test(host(id))).findFirst();
    }

    private void put(Host host) {
        Host before = hosts.put(host.id(), host);
        if ((before == null || !isRunning(before)) && isRunning(host) && seats(host) > 0) {
            free.put(host.id(), seats(host));
        }
    }

    private long free(Host host) {
        return free.getOrDefault(host.id(), 0L);
    }

    /** The free seats that it has when it runs. */
    private long seats(Host host) {
        long seats = SeatUse.of(view, host).free();
        if (!policy.resetAfterLogOff()) {
            return seats;
        }
        return needsReset(host) ? 0 : Math.min(1, seats);
    }

    private boolean needsReset(Host host) {
        return policy.resetAfterLogOff()
                && host.power().filter(power -> power.use() != MachineUse.USED).isEmpty();
    }

    private boolean mayStart(Host host) {
        return PowerChanges.isStartable(host)
                && !needsReset(host)
                && !PowerChanges.power(host).isPaused(PowerAction.START, now);
    }

    private boolean mayTakeDown(Host host, PowerAction action) {
        return isEnabled(host)
                && changes.isEmpty(host)
                && (policy.stopAgentless() || !PowerChanges.isAgentless(host))
                && !PowerChanges.power(host).isPaused(action, now);
    }

    /** Only a host that has listed its sessions is known to be empty. */
    private static boolean hasReported(Host host) {
        return host.isReady() && host.status().epoch() > 0;
    }

    private static boolean isRunning(Host host) {
        return isEnabled(host) && (host.isReady() || host.powerState() == PowerState.STARTING);
    }

    private static boolean isEnabled(Host host) {
        return host.settings().logonControl() == LogonControl.ENABLED;
    }
}
