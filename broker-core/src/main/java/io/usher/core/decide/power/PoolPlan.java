package io.usher.core.decide.power;

import io.usher.core.decide.assignment.Demand;
import io.usher.core.decide.clone.CloneResults;
import io.usher.core.decide.clone.PoolClones;
import io.usher.core.event.Event;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.PoolHealth;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The hosts of one pool during a review of power, with the changes so far. Hosts that are drained or disabled are
 * neither counted nor started, stopped or reset.
 */
final class PoolPlan {

    private final BrokerView view;
    private final PowerChanges changes;
    private final LogTime now;
    private final Pool reviewed;
    private final PoolSettings settings;
    private final PowerPolicy policy;
    private final PoolClones clones;
    private final PoolRules rules;
    private final HostOrder order;
    private final boolean failsOpen;
    private final SortedMap<HostId, Host> hosts = new TreeMap<>();
    /** Seats of running and starting hosts that no user has or waits for; without the hosts that have none. */
    private final SortedMap<HostId, Long> free = new TreeMap<>();
    /** The best first. */
    private final Deque<HostId> startable = new ArrayDeque<>();

    private final SortedSet<HostId> awaited = new TreeSet<>();
    private final SortedMap<UserName, HostId> seated;
    private final List<Demand> demands = new ArrayList<>();

    PoolPlan(
            BrokerView view,
            PowerChanges changes,
            DriverHistory drivers,
            LogPosition position,
            LogTime now,
            Pool pool) {
        this.view = view;
        this.changes = changes;
        this.now = now;
        settings = pool.settings();
        policy = settings.powerPolicy();
        failsOpen = view.failsOpen(pool);
        seated = new TreeMap<>(Comparator.comparing(view.names()::user));
        List<Host> advanced = view.hostsOf(pool.id()).stream()
                .map(host -> host.power().isPresent() ? changes.advanced(host) : host)
                .toList();
        CloneResults results = CloneResults.of(view, now, pool, advanced);
        reviewed = results.pool();
        clones = new PoolClones(view, position, now, results);
        rules = new PoolRules(view, changes, drivers, clones, now, pool);
        order = new HostOrder(view, drivers, now, pool.id());
        for (Host host : results.hosts()) {
            put(host.power().isPresent() ? rules.maintained(host) : host);
        }
        hosts.values().stream()
                .filter(rules::mayStart)
                .sorted(order.toStart(List.of()))
                .forEach(host -> startable.add(host.id()));
    }

    Host host(HostId id) {
        return Objects.requireNonNull(hosts.get(id));
    }

    Collection<Host> hosts() {
        return Collections.unmodifiableCollection(hosts.values());
    }

    Stream<Event> events() {
        Stream<Event> ofHosts = hosts.values().stream()
                .filter(host -> !host.equals(view.host(host.id()).orElseThrow()))
                .map(PowerChanges::event);
        Stream<Event> ofPool = Stream.of(reviewed)
                .filter(pool -> !pool.rollout()
                        .equals(view.pool(pool.id()).orElseThrow().rollout()))
                .map(Event.PoolChanged::new);
        return Stream.concat(ofPool, ofHosts);
    }

    /** Reserves a seat on a host that runs or is starting. */
    Optional<HostId> seat(Demand demand) {
        demands.add(demand);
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
        Stream<Host> suitable =
                startable.stream().map(this::host).filter(host -> demand.fits(host) && rules.seats(host) > 0);
        Optional<Host> best =
                demand.labelSets().size() > 1 ? suitable.min(order.toStart(demand.labelSets())) : suitable.findFirst();
        best.ifPresent(host -> start(host.id(), PowerCause.DEMAND));
        return best.flatMap(host -> seat(demand));
    }

    /** As a last resort, starts a host whose seats are blocked because it went away while in use. */
    Optional<HostId> recoverFor(Demand demand) {
        Optional<HostId> next = first(startable, host -> demand.fits(host) && rules.needsRecovery(host));
        next.ifPresent(id -> start(id, PowerCause.DEMAND));
        return next;
    }

    /** Starts the user's own host, whatever the policy. A request after a failure does not wait for the pause. */
    void wake(HostId id, Demand demand) {
        Host host = host(id);
        awaited.add(id);
        boolean isStartable = host.isAbsent() ? clones.mayCreate() : PowerChanges.isStartable(host);
        if (PoolRules.isEnabled(host) && demand.fits(host) && isStartable && !hasFailedFor(host, demand)) {
            start(id, PowerCause.DEMAND);
        }
    }

    /** Whether the machine has failed to start since the user asked. */
    static boolean hasFailedFor(Host host, Demand demand) {
        return host.power()
                .filter(power -> power.state() == PowerState.FAILED)
                .filter(power -> power.hasFailed(PowerAction.START) || power.hasFailed(PowerAction.CREATE))
                .filter(power -> !demand.since().isAfter(power.since()))
                .isPresent();
    }

    /** Starts and stops hosts for the minimum and the spare seats. */
    void scale(LogTime localTime) {
        createTrial();
        int minimum = settings.minOpenHosts();
        int spareSeats = 0;
        if (policy.isAutomatic()) {
            minimum = Math.max(
                    Math.max(minimum, policy.minHosts()), policy.timetable().minimumAt(localTime, view.featureLevel()));
            minimum = Math.max(minimum, needsAlternative() ? 2 : 0);
            spareSeats = Math.max(policy.spareSeats(), needsRelief() ? 1 : 0);
            if (!hasCommonFault() || needsRelief()) {
                scaleUp(minimum, spareSeats);
            }
        }
        CloneReplacement replacement = new CloneReplacement(this, rules, clones, policy);
        replacement.run(minimum, spareSeats);
        SortedSet<HostId> idle = idle(minimum, replacement.spareSeats(spareSeats));
        updateMachines(host -> idle.contains(host.id()) ? waitedOrStopped(host) : needed(host));
        updateMachines(
                host -> rules.isStartAbandoned(host) ? changes.begin(host, PowerAction.STOP, PowerCause.IDLE) : host);
        if (view.featureLevel().covers(FeatureLevel.REVISED_POWER)) {
            SortedSet<HostId> surplus = policy.isAutomatic()
                    ? new SurplusHosts(rules, clones).among(hosts.values(), minimum, spareSeats)
                    : new TreeSet<>();
            updateMachines(host -> host.with(PowerChanges.power(host).withSurplus(surplus.contains(host.id()))));
        }
    }

    /** Waiting users have had their pick of the absent hosts. One that has an owner comes last. */
    private void createTrial() {
        if (clones.needsTrial()) {
            hosts.values().stream()
                    .filter(host -> host.isAbsent() && PoolRules.isEnabled(host))
                    .min(Comparator.comparing(host -> rules.seats(host) == 0))
                    .ifPresent(host -> begin(clones.createTrial(host)));
        }
    }

    /** Creates a clone of the current version, if the pool may. */
    boolean create(PowerCause cause) {
        return start(host -> host.isAbsent() && rules.seats(host) > 0, cause);
    }

    /** Deletes a clone, if it is empty and nobody waits for it. */
    boolean delete(Host host, PowerCause cause) {
        if (awaited.contains(host.id()) || !rules.mayDelete(host)) {
            return false;
        }
        free.remove(host.id());
        begin(rules.removed(host, cause));
        return true;
    }

    /** Whether users land on saturated or unhealthy hosts as a last resort, so that no queue asks for a start. */
    private boolean needsRelief() {
        return hosts.values().stream()
                .anyMatch(host -> rules.isSaturated(host) || (failsOpen && isUnhealthy(host) && rules.taken(host) > 0));
    }

    /**
     * A user who got no desktop needs a second host to try, long before enough others have failed to eject the first.
     */
    private boolean needsAlternative() {
        return !settings.dedication().isOn()
                && hosts.values().stream()
                        .anyMatch(host -> host.isOpen()
                                && !host.health().logons().failedUsers().isEmpty());
    }

    /** A dead file server must not start every machine in turn while no user needs one. */
    private boolean hasCommonFault() {
        return hosts.values().stream().noneMatch(Host::isOpen)
                && hosts.values().stream().filter(PoolPlan::isUnhealthy).count() >= PoolHealth.COMMON_CAUSE;
    }

    private static boolean isUnhealthy(Host host) {
        return PoolRules.isEnabled(host) && host.isReady() && !host.isHealthy();
    }

    private void updateMachines(UnaryOperator<Host> change) {
        hosts.replaceAll((id, host) -> host.power().isPresent() ? change.apply(host) : host);
    }

    private void scaleUp(int minimum, int spareSeats) {
        long running = hosts.values().stream().filter(rules::isRunning).count();
        // A lost host may be hung rather than off: it keeps its alert unless a user needs it.
        while (running < minimum && start(host -> !host.isLost() && !rules.needsReset(host), PowerCause.MINIMUM)) {
            running++;
        }
        long spare = free.values().stream().mapToLong(Long::longValue).sum();
        while (spare < spareSeats) {
            Optional<HostId> next = first(startable, host -> !host.isLost() && rules.seats(host) > 0);
            if (next.isEmpty()) {
                break;
            }
            start(next.get(), spare < policy.spareSeats() ? PowerCause.SPARE_SEATS : relief(PowerCause.SPARE_SEATS));
            spare += rules.seats(host(next.get()));
        }
        if (spare == 0 && needsRelief()) {
            start(host -> rules.seats(host) > 0 || rules.needsRecovery(host), relief(PowerCause.DEMAND));
        }
    }

    /** The cause of a start that relieves other hosts. */
    private PowerCause relief(PowerCause belowLevel7) {
        if (!view.featureLevel().covers(FeatureLevel.PLAIN_POWER_CAUSES)) {
            return belowLevel7;
        }
        return hosts.values().stream().anyMatch(rules::isSaturated) ? PowerCause.HIGH_LOAD : PowerCause.DEMAND;
    }

    /** The empty hosts that the pool can do without. Starting ones replace none: they may fail. */
    private SortedSet<HostId> idle(int minimum, int spareSeats) {
        List<Host> open = hosts.values().stream()
                .filter(host -> host.isOpen() && clones.isCurrent(host))
                .toList();
        long spare = open.stream().mapToLong(this::free).sum();
        List<Host> candidates = open.stream()
                .filter(host -> rules.mayStop(host) && !awaited.contains(host.id()))
                .sorted(order.toStop())
                .toList();
        SortedSet<HostId> idle = new TreeSet<>();
        for (Host host : candidates) {
            boolean isSpare = free(host) == 0 || spare - free(host) >= spareSeats;
            if (open.size() - idle.size() > minimum && isSpare) {
                idle.add(host.id());
                spare -= free(host);
            }
        }
        // While the pool is short of hosts, an unhealthy one would only be started again; running, it can recover.
        if (demands.isEmpty() && open.size() >= minimum && spare >= spareSeats) {
            hosts.values().stream()
                    .filter(host -> isUnhealthy(host) && rules.mayStop(host) && !awaited.contains(host.id()))
                    .forEach(host -> idle.add(host.id()));
        }
        return idle;
    }

    private Host waitedOrStopped(Host host) {
        HostPower power = PowerChanges.power(host);
        LogTime since = power.idleSince().orElse(now);
        return since.plus(policy.stopDelay()).isAfter(now)
                ? host.with(power.withIdleSince(Optional.of(since)))
                : changes.begin(host, rules.whenIdle(host), PowerCause.IDLE);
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
        Host host = host(id);
        begin(host.isAbsent() ? clones.create(host, cause) : changes.begin(host, PowerAction.START, cause));
    }

    /** Records a host that has got an order. */
    private void begin(Host host) {
        startable.remove(host.id());
        put(host);
        if (host.powerState() == PowerState.CREATING && !clones.mayCreate()) {
            startable.removeIf(id -> host(id).isAbsent());
        }
    }

    private Optional<HostId> first(Collection<HostId> ids, Predicate<Host> isSuitable) {
        return ids.stream().filter(id -> isSuitable.test(host(id))).findFirst();
    }

    private void put(Host host) {
        Host before = hosts.put(host.id(), host);
        if ((before == null || !rules.isRunning(before)) && rules.isRunning(host) && rules.seats(host) > 0) {
            free.put(host.id(), rules.seats(host));
        }
    }

    /** Its seats that no user has or waits for. */
    long free(Host host) {
        return free.getOrDefault(host.id(), 0L);
    }
}
