package io.usher.node.power.reconcile;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.Machine;
import io.usher.core.state.BrokerView;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.clone.CloneDriver;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings machines into the power state that the log asks for, during one term of this primary. It keeps nothing that
 * the next primary needs.
 *
 * <p>Each driver has its own limit on concurrent calls, so a driver that hangs delays no other. A {@link PowerJob}
 * counts against the limit only during a step, and not while its machine shuts down. Thread-safe.
 */
public final class PowerReconciler {

    /** How often to call {@link #tick}. */
    public static final Duration TICK = Duration.ofMillis(500);

    private static final Duration READ_TIME = Duration.ofSeconds(3);
    private static final Logger LOG = LoggerFactory.getLogger(PowerReconciler.class);

    /**
     * A driver and its limits.
     *
     * @param timeout of each call
     * @param concurrency maximum number of steps at a time
     */
    public record Driver(PowerDriver calls, Optional<CloneDriver> clones, Duration timeout, int concurrency) {
        public static Driver of(DriverSettings settings) {
            return new Driver(
                    settings.kind().driver(),
                    CloneDriver.of(settings.kind()),
                    settings.timeout(),
                    settings.concurrency());
        }

        CloneDriver cloning() throws DriverException {
            return clones.orElseThrow(() -> new DriverException("this kind of driver cannot create machines"));
        }

        /** A call whose time begins now. */
        DriverCall call(Machine machine, HostId host) throws DriverException {
            try {
                return DriverCall.within(timeout, machine.id(), host.value());
            } catch (IllegalArgumentException e) {
                throw new DriverException(String.valueOf(e.getMessage()));
            }
        }
    }

    private final PrimaryTerm term;
    private final ReplicatedBroker broker;
    private final NanoClock clock;
    private final Map<String, Driver> drivers;
    private final CloneSeeds seeds;
    private final DesktopSearches searches;

    private final Map<PowerTask, PowerJob> jobs = new LinkedHashMap<>();
    private final Map<PowerTask, Thread> running = new HashMap<>();
    private boolean ended;

    /** @param drivers by name */
    public PowerReconciler(
            PrimaryTerm term, ReplicatedBroker broker, NanoClock clock, Map<String, Driver> drivers, CloneSeeds seeds) {
        this.seeds = seeds;
        this.term = term;
        this.broker = broker;
        this.clock = clock;
        this.drivers = Map.copyOf(drivers);
        this.searches = new DesktopSearches(term, broker, clock, this.drivers);
    }

    /** Reads what is due, and begins the steps for which drivers have room. */
    public void tick() {
        broker.read(Freshness.STALE, Deadline.after(READ_TIME), this::due)
                .thenAccept(due -> update(due.value()))
                .exceptionally(failure -> {
                    LOG.warn("the power of hosts was not checked; the next tick tries again", failure);
                    return null;
                });
    }

    /** Ends the term, and kills the calls that are running. */
    public synchronized void end() {
        ended = true;
        searches.end();
        running.values().forEach(Thread::interrupt);
    }

    /** Whether no step is running. */
    synchronized boolean isIdle() {
        return running.isEmpty() && searches.isIdle();
    }

    private List<PowerTask> due(BrokerView view) {
        LogTime now = term.now().max(view.now());
        Set<Machine> unsearched = searches.update(DesktopSearch.of(view));
        List<PowerTask> due = new ArrayList<>();
        for (Host host : view.hosts()) {
            PowerTask.of(view, host, now)
                    .filter(task -> task.goal() != PowerTask.Goal.CREATE || !unsearched.contains(task.machine()))
                    .ifPresent(due::add);
        }
        return due;
    }

    private synchronized void update(List<PowerTask> due) {
        jobs.keySet().retainAll(Set.copyOf(due));
        for (PowerTask task : due) {
            jobs.computeIfAbsent(task, added -> new PowerJob(added, driver(added), term, clock, seeds));
        }
        dispatch();
    }

    private Optional<Driver> driver(PowerTask task) {
        return Optional.ofNullable(drivers.get(task.machine().driver()));
    }

    /** Starts come first, since users wait for them. Among equals, the job that has waited longest. */
    private void dispatch() {
        if (ended || !term.isCurrent()) {
            return;
        }
        List<PowerJob> ready = jobs.values().stream()
                .filter(job -> !running.containsKey(job.task()) && job.isReady())
                .sorted(Comparator.comparing((PowerJob job) -> job.task().goal())
                        .thenComparing(PowerJob::nextStep, (one, other) -> Long.signum(one - other)))
                .toList();
        for (PowerJob job : ready) {
            if (hasRoom(job.task())) {
                Thread thread = DaemonThreads.start("power-" + job.task().host(), () -> step(job));
                running.put(job.task(), thread);
            }
        }
    }

    /** A call for an order that was replaced is left to finish: half of a reset is worse than a whole one. */
    private boolean hasRoom(PowerTask task) {
        List<PowerTask> busy = running.keySet().stream()
                .filter(other -> other.machine().driver().equals(task.machine().driver()))
                .toList();
        return busy.stream().noneMatch(task::conflictsWith)
                && busy.size() < driver(task).map(Driver::concurrency).orElse(1);
    }

    private void step(PowerJob job) {
        try {
            job.step();
        } catch (InterruptedException e) {
            LOG.info(
                    "call for host {} cancelled: this broker is no longer the primary",
                    job.task().host());
        } catch (RuntimeException e) {
            LOG.error(
                    "the power task for host {} failed and will run again",
                    job.task().host(),
                    e);
        } finally {
            finished(job);
        }
    }

    private synchronized void finished(PowerJob job) {
        running.remove(job.task());
        dispatch();
    }
}
