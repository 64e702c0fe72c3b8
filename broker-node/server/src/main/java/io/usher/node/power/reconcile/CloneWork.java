package io.usher.node.power.reconcile;

import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.Presence;
import io.usher.core.model.power.Presence.Step;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.clone.CloneOrder;
import io.usher.node.power.clone.Mark;
import io.usher.node.power.clone.MarkedMachine;
import io.usher.node.power.reconcile.CloneSeeds.Seed;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of a {@link PowerJob} that creates or deletes a clone. Each begins and ends with a look at the machine. */
final class CloneWork {
    private static final Logger LOG = LoggerFactory.getLogger(CloneWork.class);

    private final PowerTask task;
    private final CallPermit permit;
    private final CloneSeeds seeds;

    /** The host with the identity that the log has for its clone; empty until this primary has had a permit. */
    private Optional<Host> permitted = Optional.empty();

    private Optional<Seed> seed = Optional.empty();
    private boolean isCreated;

    CloneWork(PowerTask task, CallPermit permit, CloneSeeds seeds) {
        this.task = task;
        this.permit = permit;
        this.seeds = seeds;
    }

    /** Returns whether the machine exists and is complete. */
    boolean create(Driver driver) throws DriverException, InterruptedException {
        if (permitted.isEmpty() && !permitNew(driver)) {
            return false;
        }
        HostClone clone = permitted.flatMap(Host::cloned).orElseThrow();
        CloneIdentity identity = clone.identity().orElseThrow();
        Step step = look(driver, identity, PowerAction.CREATE);
        if (step == Step.CALL && (permit.covers(driver.timeout()) || permit(driver, identity))) {
            DriverCall call = driver.call(identity.machine(), task.host());
            if (permit.covers(driver.timeout())) {
                LOG.info("creating machine {} of host {} from {}", identity.machine(), task.host(), clone.template());
                CloneOrder order =
                        new CloneOrder(clone.template().id(), mark(identity.uuid()), clone.personal(), seed().text());
                isCreated = driver.cloning().create(call, order);
                step = look(driver, identity, PowerAction.CREATE);
                if (isCreated && step == Step.CALL) {
                    isCreated = false;
                    throw new DriverException("the driver reported success, but the machine does not exist");
                }
            }
        }
        if (step == Step.FAIL) {
            throw new DriverException(
                    "another machine has the id " + identity.machine().id());
        }
        return step == Step.DONE;
    }

    /** The look comes first, so that a hypervisor that is down leaves nothing to clean up. */
    private boolean permitNew(Driver driver) throws DriverException, InterruptedException {
        String uuid = UUID.randomUUID().toString();
        Machine machine =
                new Machine(task.machine().driver() + ":" + driver.cloning().machineId(mark(uuid)));
        boolean isFree = driver.cloning().inspect(driver.call(machine, task.host()), mark(uuid)) == Presence.ABSENT;
        return isFree && permit(driver, new CloneIdentity(machine, uuid));
    }

    private boolean permit(Driver driver, CloneIdentity identity) throws DriverException, InterruptedException {
        String token = seed().tokenSha256();
        Optional<Host> granted = permit.obtain(
                driver.timeout(), limit -> new PermitClone(task.host(), task.order(), identity, token, limit));
        if (granted.isPresent()) {
            permitted = granted;
        }
        return granted.isPresent();
    }

    private Seed seed() throws DriverException {
        if (seed.isEmpty()) {
            seed = Optional.of(seeds.create(task.host(), task.brokers()));
        }
        return seed.get();
    }

    /** Returns whether the machine is gone. */
    boolean delete(Driver driver) throws DriverException, InterruptedException {
        CloneIdentity identity = task.identity().orElseThrow();
        Step step = look(driver, identity, PowerAction.DELETE);
        if (step == Step.CALL && (permit.covers(driver.timeout()) || permitDeletion(driver))) {
            DriverCall call = driver.call(identity.machine(), task.host());
            if (permit.covers(driver.timeout())) {
                LOG.info("deleting machine {} of host {}", identity.machine(), task.host());
                driver.cloning().delete(call, mark(identity.uuid()));
                step = look(driver, identity, PowerAction.DELETE);
                if (step == Step.CALL) {
                    throw new DriverException("the driver reported success, but the machine still exists");
                }
            }
        }
        return step == Step.DONE;
    }

    private boolean permitDeletion(Driver driver) throws InterruptedException {
        return permit.obtain(driver.timeout(), limit -> new PermitPowerCall(task.host(), task.order(), limit))
                .isPresent();
    }

    private Step look(Driver driver, CloneIdentity identity, PowerAction action)
            throws DriverException, InterruptedException {
        return driver.cloning()
                .inspect(driver.call(identity.machine(), task.host()), mark(identity.uuid()))
                .next(action, isCreated);
    }

    /** Returns a driver that starts and stops only the machine with the mark of this clone. */
    PowerDriver guarded(Driver driver, CloneIdentity identity) throws DriverException {
        return new MarkedMachine(driver.calls(), driver.cloning(), mark(identity.uuid()));
    }

    private Mark mark(String uuid) {
        return new Mark(seeds.site().value(), task.host().value(), uuid);
    }
}
