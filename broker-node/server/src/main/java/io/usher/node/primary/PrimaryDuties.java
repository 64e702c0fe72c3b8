package io.usher.node.primary;

import io.usher.core.command.ReviewScaling;
import io.usher.core.forecast.DueNotifications;
import io.usher.core.forecast.DuePower;
import io.usher.core.forecast.DueScaling;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.reconcile.CloneSeeds;
import io.usher.node.power.reconcile.PowerReconciler;
import io.usher.node.process.AlignedTimer;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.PrimaryListener;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of this broker while it is the primary: it renews leases, declares silent hosts lost, reports loads, ends
 * leases and switches machines on and off. They start with every term and stop with it. As {@link HostPings} it answers
 * only while this broker leads. Thread-safe.
 */
public final class PrimaryDuties implements PrimaryListener, HostPings {

    /** Negligible beside the seconds of a lease. */
    private static final Duration PINGS_GATHER = Duration.ofMillis(25);

    private static final Duration LOAD_TICK = Duration.ofSeconds(1);
    private static final Duration SCHEDULE_TICK = Duration.ofSeconds(1);
    private static final Duration QUEUE_TICK = Duration.ofMillis(100);
    /** The sooner a new primary is recorded, the more exact is the time from which its term counts. */
    private static final Duration LEAD_TICK = Duration.ofMillis(250);

    private static final Duration SCALING_TICK = Duration.ofSeconds(1);
    private static final Duration NOTIFICATION_TICK = Duration.ofSeconds(1);
    private static final Duration LEASE_TICK = Duration.ofMillis(250);
    private static final Logger LOG = LoggerFactory.getLogger(PrimaryDuties.class);

    /**
     * Clock and timer of the tasks.
     *
     * @param nanoTime a monotonic clock in nanoseconds, the one by which log time passes: it should go on while the
     *     machine is suspended, so that no host is blamed for silence that this broker could not hear
     * @param timer runs the tasks; they never block it
     */
    public record Timing(LongSupplier nanoTime, ScheduledExecutorService timer) {}

    /** The tasks of one term. */
    private record TermTasks(
            PrimaryTerm term, HostMonitor hosts, LoadReporter loads, PowerReconciler power, List<Future<?>> timers) {}

    /**
     * A term whose tasks begin when the site has reached the floor. Until then no host can be heard.
     *
     * @param lead records the leadership meanwhile: without that, the previous primary could not be removed
     */
    private record Postponed(PrimaryTerm term, Future<?> lead) {}

    private final ReplicatedBroker broker;
    private final BrokerId self;
    private final SiteId site;
    private final PingSchedule schedule;
    private final ScheduledExecutorService timer;
    private final NanoClock clock;
    private final OutageWatch outages;
    private final Map<String, PowerReconciler.Driver> drivers;
    private final CloneSeeds seeds;
    private volatile Optional<TermTasks> tasks = Optional.empty();

    private volatile Optional<Postponed> postponed = Optional.empty();

    /**
     * No tasks yet.
     *
     * @param self this broker
     * @param site id of the site, to found it if it is new
     * @param schedule how often agents ping
     * @param tls has the site's CA, which clones must recognize
     */
    public PrimaryDuties(
            ReplicatedBroker broker,
            BrokerId self,
            SiteId site,
            PingSchedule schedule,
            List<DriverSettings> drivers,
            Optional<TlsDirectory> tls,
            Timing timing) {
        this.broker = broker;
        this.self = self;
        this.site = site;
        this.schedule = schedule;
        this.timer = timing.timer();
        this.clock = timing.nanoTime()::getAsLong;
        this.drivers = drivers.stream().collect(Collectors.toMap(DriverSettings::name, PowerReconciler.Driver::of));
        this.seeds = new CloneSeeds(site, tls);
        this.outages = new OutageWatch(clock);
    }

    @Override
    public synchronized void started(PrimaryTerm term) {
        end();
        if (broker.isBelowFloor()) {
            postponed = Optional.of(new Postponed(term, recordLead(term)));
        } else {
            begin(term);
        }
    }

    private void begin(PrimaryTerm term) {
        Executor afterGathering =
                CompletableFuture.delayedExecutor(PINGS_GATHER.toMillis(), TimeUnit.MILLISECONDS, timer);
        HostMonitor hosts = new HostMonitor(term, broker, clock, outages, afterGathering);
        LoadReporter loads = new LoadReporter(term, broker, schedule, clock);
        LeaseExpirer leases = new LeaseExpirer(term, broker, clock, hosts::awaitsHosts);
        QueueKeeper queue = new QueueKeeper(term, broker, clock);
        ScheduleRunner schedules = new ScheduleRunner(term, broker);
        Reviewer scaling = new Reviewer(
                term, broker, (view, now) -> DueScaling.isDue(view, now) ? List.of(new ReviewScaling()) : List.of());
        Reviewer notifications = new Reviewer(term, broker, DueNotifications::of);
        Reviewer gateways = new Reviewer(term, broker, new OverdueGateways(clock));
        Reviewer demand = new Reviewer(term, broker, (view, now) -> DuePower.of(view, now, zone -> offset(zone, now)));
        PowerReconciler power = new PowerReconciler(term, broker, clock, drivers, seeds);
        SiteFounder founder = new SiteFounder(term, broker, site);
        List<Future<?>> timers = List.of(
                recordLead(term),
                repeat("the site", founder::tick, LOAD_TICK),
                repeat("hosts", hosts::tick, HostMonitor.TICK),
                repeat("loads", loads::tick, LOAD_TICK),
                repeat("leases", leases::tick, LEASE_TICK),
                repeat("the queue", queue::tick, QUEUE_TICK),
                repeat("schedules", schedules::tick, SCHEDULE_TICK),
                repeat("scaling", scaling::tick, SCALING_TICK),
                repeat("the demand for machines", demand::tick, SCALING_TICK),
                repeat("power", power::tick, PowerReconciler.TICK),
                repeat("gateways", gateways::tick, NOTIFICATION_TICK),
                repeat("notifications", notifications::tick, NOTIFICATION_TICK));
        tasks = Optional.of(new TermTasks(term, hosts, loads, power, timers));
        LOG.info("tasks of the primary start, term={}", term.number());
    }

    private Future<?> recordLead(PrimaryTerm term) {
        return repeat("leadership", new LeadRecorder(term, broker, self, clock)::tick, LEAD_TICK);
    }

    @Override
    public synchronized void ended(PrimaryTerm term) {
        if (postponed
                .filter(waiting -> waiting.term().number() == term.number())
                .isPresent()) {
            end();
        }
        if (tasks.filter(present -> present.term().number() == term.number()).isPresent()) {
            end();
            LOG.info("tasks of the primary stop, term={}", term.number());
        }
    }

    /**
     * Called several times a second, on every broker: hosts get more time after an outage.
     *
     * @param isLed whether the site has a primary
     */
    public void look(boolean isLed) {
        outages.saw(isLed && !broker.isBelowFloor());
        if (postponed.isPresent() && !broker.isBelowFloor()) {
            resume();
        }
    }

    private synchronized void resume() {
        postponed.map(Postponed::term).ifPresent(this::started);
    }

    @Override
    public CompletionStage<PingAnswer> ping(HostPing ping, Deadline deadline) {
        Optional<TermTasks> present = tasks;
        if (present.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new ReplicationException(Meaning.NO_PRIMARY, "this broker is not the primary"));
        }
        if (!ping.isQuestion()) {
            present.get().loads().heard(ping);
        }
        return present.get().hosts().ping(ping);
    }

    /** Whether this broker answers pings at present. */
    boolean onDuty() {
        return tasks.isPresent();
    }

    /** Seconds ahead of UTC. A zone that only a newer JDK knows must not stop the pools in other zones. */
    private static int offset(String zone, LogTime now) {
        try {
            return ZoneId.of(zone)
                    .getRules()
                    .getOffset(Instant.ofEpochMilli(now.epochMillis()))
                    .getTotalSeconds();
        } catch (DateTimeException e) {
            LOG.debug("unknown time zone {}: using UTC", zone, e);
            return 0;
        }
    }

    private void end() {
        tasks.ifPresent(present -> {
            present.timers().forEach(running -> running.cancel(false));
            present.hosts().end();
            present.power().end();
        });
        tasks = Optional.empty();
        postponed.ifPresent(waiting -> waiting.lead().cancel(false));
        postponed = Optional.empty();
    }

    private Future<?> repeat(String duty, Runnable tick, Duration interval) {
        Runnable guarded = () -> {
            try {
                tick.run();
            } catch (RuntimeException | Error e) {
                // An exception would cancel the timer, and the next tick starts afresh anyway.
                LOG.error("the task for {} failed; the next tick tries again", duty, e);
            }
        };
        return AlignedTimer.repeat(timer, interval, guarded);
    }
}
