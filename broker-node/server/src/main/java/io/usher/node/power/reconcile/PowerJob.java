package io.usher.node.power.reconcile;

import com.google.common.base.Ascii;
import io.usher.core.command.Command;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.ReportPower;
import io.usher.core.model.power.PowerFailure;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.PowerDriver.State;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import io.usher.node.power.reconcile.PowerTask.Goal;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.PrimaryTerm;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one {@link PowerTask} in steps, each of which takes a few calls of the driver, and reports the result. A
 * stop or a reset is called only under a permit from the log, and is done only when the driver says that the machine is
 * off. Steps run one at a time, on any thread.
 */
final class PowerJob {

    /** The pause between steps. */
    static final Duration POLL = Duration.ofSeconds(2);

    /** A guest that is still booting misses a request to shut down, so the request is repeated. */
    static final Duration REPEAT_STOP = Duration.ofSeconds(10);

    /** How long a machine may take to go off. */
    static final Duration SHUTDOWN_LIMIT = Duration.ofMinutes(5);

    /** How long to wait for a busy machine. A backup that has crashed leaves its lock for good. */
    static final Duration BUSY_LIMIT = Duration.ofHours(2);

    static final Duration PROBE_INTERVAL = Duration.ofMinutes(1);

    /** A call can fail because the machine has just changed state, or because another call holds a lock. */
    static final int MAX_ERRORS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(PowerJob.class);

    private final PowerTask task;
    private final Optional<Driver> configured;
    private final PrimaryTerm term;
    private final NanoClock clock;
    private final CallPermit permit;
    private final CloneWork cloning;
    private final long created;

    private long nextStep;
    private Optional<Long> firstRequest = Optional.empty();
    private long lastRequest;
    private int errors;
    private Duration pause = POLL;
    private Optional<String> stopError = Optional.empty();
    private Optional<Command> report = Optional.empty();

    /** @param configured empty if this broker does not have the machine's driver */
    PowerJob(PowerTask task, Optional<Driver> configured, PrimaryTerm term, NanoClock clock, CloneSeeds seeds) {
        this.task = task;
        this.configured = configured;
        this.term = term;
        this.clock = clock;
        this.nextStep = clock.nanoTime();
        this.created = nextStep;
        this.permit = new CallPermit(term, clock);
        this.cloning = new CloneWork(task, permit, seeds);
    }

    PowerTask task() {
        return task;
    }

    /** When the next step is due, by the clock. */
    long nextStep() {
        return nextStep;
    }

    boolean isReady() {
        return clock.nanoTime() - nextStep >= 0;
    }

    /** Blocks. A report that did not reach the log is proposed again, without another call to the driver. */
    void step() throws InterruptedException {
        try {
            if (task.goal() == Goal.PROBE) {
                probe();
                return;
            }
            if (report.isEmpty()) {
                advance();
            }
            if (report.isPresent()) {
                CallPermit.commit(term, report.get());
            }
        } finally {
            nextStep = clock.nanoTime() + (task.goal() == Goal.PROBE ? PROBE_INTERVAL : pause).toNanos();
        }
    }

    /** Where a driver cannot tell, as with wake-on-LAN, a silent machine is most likely asleep. */
    private void probe() throws InterruptedException {
        try {
            Driver driver = driver();
            if (machine(driver).state(call(driver)) != State.ON) {
                CallPermit.commit(term, new MarkHostOff(task.host(), task.order()));
            }
        } catch (DriverException e) {
            LOG.info("unknown whether lost host {} is off: {}", task.host(), e.getMessage());
        }
    }

    private void advance() throws InterruptedException {
        long begun = clock.nanoTime();
        pause = POLL;
        try {
            Driver driver = driver();
            if (task.goal() == Goal.START) {
                start(driver);
                conclude(Optional.empty());
            } else if (task.goal() == Goal.CREATE || task.goal() == Goal.DELETE) {
                createOrDelete(driver);
            } else if (driver.calls().canSwitchOff()) {
                switchOff(driver);
            } else {
                // Without a permit, which would keep users off a host that is certain to stay on.
                conclude(Optional.of("driver " + task.machine().driver() + " can only start machines"));
            }
        } catch (DriverException e) {
            if (e.isBusy()) {
                waitFor(e);
                return;
            }
            boolean isTimeout = configured
                    .filter(driver -> hasPassed(driver.timeout(), begun))
                    .isPresent();
            // Copying a disk may take longer than a call, so the pool's start timeout ends a creation.
            boolean mayGoOn = isTimeout && task.goal() == Goal.CREATE;
            errors += mayGoOn ? 0 : 1;
            if (configured.isEmpty() || (isTimeout && !mayGoOn) || errors >= MAX_ERRORS) {
                conclude(Optional.of(String.valueOf(e.getMessage())));
            } else {
                LOG.info("the driver of host {} failed; trying again: {}", task.host(), e.getMessage());
            }
        }
    }

    /** The time for a shutdown begins anew afterwards. A user may be waiting for a start, so that is not slowed. */
    private void waitFor(DriverException busy) {
        firstRequest = Optional.empty();
        if (hasPassed(BUSY_LIMIT, created)) {
            conclude(Optional.of(String.valueOf(busy.getMessage())));
        } else {
            LOG.info("{} of host {} is waiting: {}", task.goal(), task.host(), busy.getMessage());
            pause = task.goal() == Goal.START ? POLL : REPEAT_STOP;
        }
    }

    private void createOrDelete(Driver driver) throws DriverException, InterruptedException {
        if (task.goal() == Goal.CREATE ? cloning.create(driver) : cloning.delete(driver)) {
            conclude(Optional.empty());
        } else if (task.goal() == Goal.DELETE && hasPassed(SHUTDOWN_LIMIT, created)) {
            conclude(Optional.of("the machine is still locked, or hidden from the driver, after "
                    + SHUTDOWN_LIMIT.toMinutes() + " minutes"));
        }
    }

    /** A hypervisor may refuse to start a machine that is starting already. */
    private void start(Driver driver) throws DriverException, InterruptedException {
        LOG.info("starting machine {} of host {}", task.machine(), task.host());
        DriverCall call = call(driver);
        try {
            machine(driver).start(call);
        } catch (DriverException e) {
            if (machine(driver).state(call) != State.ON) {
                throw e;
            }
            LOG.info("machine {} is on although the call failed: {}", task.machine(), e.getMessage());
        }
    }

    /** A hypervisor may refuse or block while the machine shuts down, so only the state decides. */
    private void stop(Driver driver, DriverCall call) throws DriverException, InterruptedException {
        LOG.info("stopping machine {} of host {}", task.machine(), task.host());
        try {
            machine(driver).stop(call);
            stopError = Optional.empty();
        } catch (DriverException e) {
            if (e.isBusy()) {
                throw e;
            }
            stopError = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void switchOff(Driver driver) throws DriverException, InterruptedException {
        boolean isRequestDue =
                firstRequest.isEmpty() || (task.goal() == Goal.STOP && hasPassed(REPEAT_STOP, lastRequest));
        if (isRequestDue && !permit.covers(driver.timeout()) && !obtainPermit(driver)) {
            return;
        }
        DriverCall call = call(driver);
        if (isRequestDue && permit.covers(driver.timeout())) {
            request(driver, call);
        }
        if (firstRequest.isEmpty()) {
            return;
        }
        State state = machine(driver).state(call(driver));
        errors = 0;
        if (state == State.OFF) {
            conclude(Optional.empty());
        } else if (task.goal() == Goal.RESET) {
            conclude(Optional.of("the machine is still on after its reset"));
        } else if (hasPassed(SHUTDOWN_LIMIT, firstRequest.get())) {
            conclude(Optional.of("the machine is still on after " + SHUTDOWN_LIMIT.toMinutes() + " minutes"
                    + stopError.map(error -> ": " + error).orElse("")));
        }
    }

    private void request(Driver driver, DriverCall call) throws DriverException, InterruptedException {
        if (task.goal() == Goal.STOP) {
            stop(driver, call);
        } else {
            LOG.info("resetting machine {} of host {}", task.machine(), task.host());
            machine(driver).reset(call);
        }
        lastRequest = clock.nanoTime();
        firstRequest = Optional.of(firstRequest.orElse(lastRequest));
    }

    private boolean obtainPermit(Driver driver) throws InterruptedException {
        return permit.obtain(driver.timeout(), limit -> new PermitPowerCall(task.host(), task.order(), limit))
                .isPresent();
    }

    private void conclude(Optional<String> failure) {
        failure.ifPresent(reason -> LOG.warn("{} of host {} failed: {}", task.goal(), task.host(), reason));
        report = Optional.of(new ReportPower(
                task.host(),
                task.order(),
                failure.map(reason -> Ascii.truncate(reason, PowerFailure.MAX_REASON, "..."))));
    }

    private Driver driver() throws DriverException {
        return configured.orElseThrow(() -> new DriverException(
                "the primary broker has no driver " + task.machine().driver() + "; add it to power.drivers"));
    }

    private PowerDriver machine(Driver driver) throws DriverException {
        return task.identity().isPresent()
                ? cloning.guarded(driver, task.identity().get())
                : driver.calls();
    }

    private DriverCall call(Driver driver) throws DriverException {
        return driver.call(task.machine(), task.host());
    }

    private boolean hasPassed(Duration time, long since) {
        return clock.nanoTime() - since >= time.toNanos();
    }
}
