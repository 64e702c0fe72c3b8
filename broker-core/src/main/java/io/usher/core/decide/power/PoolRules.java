package io.usher.core.decide.power;

import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.clone.PoolClones;
import io.usher.core.decide.clone.Protection;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.LoadCeiling;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import java.util.List;

/** What a review of power may do with each host of a pool, regardless of the pool's demand. */
final class PoolRules {
    private final BrokerView view;
    private final PowerChanges changes;
    private final DriverHistory drivers;
    private final PoolClones clones;
    private final LogTime now;
    private final Pool pool;
    private final PowerPolicy policy;
    private final boolean isRevised;
    private final List<ScheduleBatch> batches;

    PoolRules(BrokerView view, PowerChanges changes, DriverHistory drivers, PoolClones clones, LogTime now, Pool pool) {
        this.clones = clones;
        this.view = view;
        this.changes = changes;
        this.drivers = drivers;
        this.now = now;
        this.pool = pool;
        policy = pool.settings().powerPolicy();
        isRevised = view.featureLevel().covers(FeatureLevel.REVISED_POWER);
        batches = view.schedules().stream()
                .filter(schedule -> isRevised
                        && schedule.isUnderWay()
                        && schedule.settings().pool().equals(pool.id()))
                .flatMap(schedule -> schedule.progress().batch().stream())
                .toList();
    }

    /**
     * Repeats a failed stop, resets a used host, deletes a broken clone, and starts one after its reset, for a
     * schedule, or to ask whose it is.
     */
    Host maintained(Host host) {
        HostPower power = PowerChanges.power(host);
        if (power.state() == PowerState.FAILED && power.stopRequested()) {
            PowerAction action = power.failure().orElseThrow().action();
            boolean isKept = action == PowerAction.RESET
                    && !power.isOrderedByHand()
                    && !Protection.fromReset(view, host).yieldsToPool();
            return !isKept && mayTakeDown(host, action) ? changes.begin(host, action, power.cause()) : host;
        }
        if ((clones.isBroken(host) || CloneRules.isWrongKind(view, host)) && mayDelete(host)) {
            return removed(host, clones.isBroken(host) ? PowerCause.FAILURE : PowerCause.TEMPLATE);
        }
        if (isStartedToAsk(host)) {
            return changes.begin(host, PowerAction.START, PowerCause.TEMPLATE);
        }
        boolean isOff = power.state() == PowerState.OFF && !host.isUp();
        if (isOff
                && batches.stream()
                        .anyMatch(batch -> batch.waking() && batch.hosts().contains(host.id()))) {
            return changes.begin(host, PowerAction.START, PowerCause.MAINTENANCE);
        }
        if (power.use() == MachineUse.RESET && isOff) {
            boolean isWanted = power.cause() == PowerCause.ADMINISTRATOR || (!policy.isAutomatic() && isEnabled(host));
            return isWanted ? changes.begin(host, PowerAction.START, power.cause()) : host;
        }
        if (!policy.isAutomatic() && power.hasFailed(PowerAction.START) && mayStart(host) && !needsReset(host)) {
            return changes.begin(host, PowerAction.START, power.cause());
        }
        return needsReset(host) && (isDown(host) || hasReported(host)) ? reset(host) : host;
    }

    private Host reset(Host host) {
        PowerAction reset = host.isFromTemplate() ? PowerAction.DELETE : PowerAction.RESET;
        return Protection.fromReset(view, host).yieldsToPool() && mayTakeDown(host, reset)
                ? changes.begin(host, reset, PowerCause.LOG_OFF)
                : host;
    }

    /** Orders the deletion of a clone, or the start that has to come first. Requires {@link #mayDelete}. */
    Host removed(Host host, PowerCause cause) {
        return changes.begin(host, CloneRules.needsAsking(view, host) ? PowerAction.START : PowerAction.DELETE, cause);
    }

    /** A spare clone of a paused pool has answered before it was stopped, and is asked again after the pause. */
    private boolean isStartedToAsk(Host host) {
        HostPower power = PowerChanges.power(host);
        boolean hasAnswered = pool.rollout().restored() && power.cause() == PowerCause.IDLE;
        return host.files().unasked()
                && policy.isAutomatic()
                && isEnabled(host)
                && !host.isUp()
                && ((power.state() == PowerState.OFF && !hasAnswered) || power.state() == PowerState.FAILED)
                && !waitsAfterFailedStarts(host);
    }

    private boolean waitsAfterFailedStarts(Host host) {
        return PowerChanges.power(host).hasFailedRepeatedly(PowerAction.START) && isPaused(host, PowerAction.START);
    }

    /** Whether it can be reset without a report from its agent. */
    private boolean isDown(Host host) {
        HostPower power = PowerChanges.power(host);
        return (power.state() == PowerState.OFF && isManaged(host))
                || (power.state() == PowerState.FAILED && power.hasFailed(PowerAction.RESET) && !host.isUp());
    }

    /** A pool that only resets its machines keeps them in service too, unless an administrator has stopped them. */
    private boolean isManaged(Host host) {
        HostPower power = PowerChanges.power(host);
        boolean isStoppedByHand = power.state() == PowerState.OFF && power.cause() == PowerCause.ADMINISTRATOR;
        return policy.isAutomatic() || (isRevised && policy.resetAfterLogOff() && !isStoppedByHand);
    }

    /** The free seats that it has when it runs. */
    long seats(Host host) {
        long seats = isSaturated(host) ? 0 : SeatUse.of(view, host).free();
        if (!policy.resetAfterLogOff()) {
            return seats;
        }
        return needsReset(host) ? 0 : Math.min(1, seats);
    }

    /** Whether it has run out of CPU or memory before seats. An empty host never has: its replacement might too. */
    boolean isSaturated(Host host) {
        return host.isUp()
                && LoadCeiling.isSustained(host.status().load(), now)
                && !policy.resetAfterLogOff()
                && view.seats(host.id()).taken() > 0
                && SeatUse.of(view, host).free() > 0;
    }

    boolean needsReset(Host host) {
        return policy.resetAfterLogOff()
                && host.power().filter(power -> power.use() != MachineUse.USED).isEmpty();
    }

    /** Whether a silent host may get seats back if it is started, since its agent can then report that it is empty. */
    boolean needsRecovery(Host host) {
        return isRevised
                && !view.bindings().isInForce(pool, host.id())
                && !host.files().kept()
                && (!changes.isEmpty(host) || (needsReset(host) && !isDown(host)));
    }

    /** Whether its machine was started long ago, and the agent has never registered. */
    boolean isStartAbandoned(Host host) {
        HostPower power = PowerChanges.power(host);
        return isRevised
                && mayScaleDown(host)
                && power.state() == PowerState.FAILED
                && power.cause() != PowerCause.ADMINISTRATOR
                && areLoginsKnown(host)
                && power.failure().orElseThrow().reason().startsWith(PowerFailure.NOT_REGISTERED)
                && !power.since()
                        .plus(policy.startTimeout())
                        .plus(policy.stopDelay())
                        .isAfter(now)
                && mayTakeDown(host, PowerAction.STOP);
    }

    boolean mayStart(Host host) {
        if (host.isAbsent()) {
            return isEnabled(host) && clones.mayCreate();
        }
        boolean isReleased = host.hasOwnersFiles() && !view.bindings().isInForce(pool, host.id());
        return isEnabled(host)
                && !isReleased
                && PowerChanges.isStartable(host)
                && isManaged(host)
                && !isPaused(host, PowerAction.START);
    }

    /** Whether a host that is up may be stopped if its pool does not need it. */
    boolean mayStop(Host host) {
        return host.power().isPresent()
                && mayScaleDown(host)
                && hasReported(host)
                && host.cloned().stream().allMatch(clone -> clone.stage() == CloneStage.PROVEN)
                && mayTakeDown(host, whenIdle(host));
    }

    PowerAction whenIdle(Host host) {
        return clones.isDisposable(host) ? PowerAction.DELETE : PowerAction.STOP;
    }

    /** Whether it is a clone that is known to be empty. A lost one is not, unless it never worked. */
    boolean mayDelete(Host host) {
        boolean hasFailed = host.cloned()
                .filter(clone -> clone.stage() == CloneStage.FAILED)
                .isPresent();
        boolean isSettled = switch (host.powerState()) {
            case ON -> hasReported(host) || (hasFailed && !host.isUp());
            case OFF, FAILED -> !host.isUp();
            default -> false;
        };
        // It could neither be started nor be relied on to report, so the stop has to end first.
        HostPower power = PowerChanges.power(host);
        boolean isStopping = view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && power.stopRequested()
                && !power.hasFailed(PowerAction.DELETE);
        return isSettled
                && !isStopping
                && mayTakeDown(host, PowerAction.DELETE)
                && !(CloneRules.needsAsking(view, host) && waitsAfterFailedStarts(host));
    }

    /** Even a pool that does not scale switches off what a schedule has switched on. */
    private boolean mayScaleDown(Host host) {
        return policy.isAutomatic() || PowerChanges.power(host).cause() == PowerCause.MAINTENANCE;
    }

    /** Whether it would keep running without any session. */
    boolean runsAnyway(Host host) {
        return host.power().isEmpty()
                || (PowerChanges.isAgentless(host) && !policy.stopAgentless())
                || (host.status().load().logins() > 0 && view.seats(host.id()).taken() == 0);
    }

    private boolean mayTakeDown(Host host, PowerAction action) {

        boolean isUnknown = isRevised && host.isUp() && !areLoginsKnown(host);
        boolean isInBatch = batches.stream().anyMatch(batch -> batch.hosts().contains(host.id()));
        return isEnabled(host)
                && (action == PowerAction.DELETE ? isEmptyClone(host) : changes.isEmpty(host))
                && !isUnknown
                && !(isInBatch && action != PowerAction.RESET)
                && (policy.stopAgentless() || !PowerChanges.isAgentless(host))
                && !isPaused(host, action);
    }

    /** A clone that does not come up will never confirm that the sessions that were given up have ended. */
    private boolean isEmptyClone(Host host) {
        boolean isBeyondRepair = clones.isBroken(host)
                && !host.isUp()
                && taken(host) == 0
                && host.status().load().logins() == 0;
        return clones.isDisposable(host) && (changes.isEmpty(host) || isBeyondRepair);
    }

    long taken(Host host) {
        return view.seats(host.id()).taken();
    }

    /** They come with the first load report after a registration. */
    private static boolean areLoginsKnown(Host host) {
        return !host.status().load().equals(Load.NONE);
    }

    /** A long pause would keep users waiting after the outage of a hypervisor has ended. */
    private boolean isPaused(Host host, PowerAction action) {
        HostPower power = PowerChanges.power(host);
        if (!power.isPaused(action, now)) {
            return false;
        }
        PowerFailure failure = power.failure().orElseThrow();
        boolean isShortened = isRevised
                && (!view.queueOf(pool.id()).isEmpty()
                        || view.failsOpen(pool)
                        || drivers.hasWorkedAfter(host, failure.time()));
        return !isShortened || failure.shortestPauseEnds().isAfter(now);
    }

    /** Whether it takes users, or is about to. Nobody has to rely on a version that is on trial. */
    boolean isRunning(Host host) {
        boolean isOnlyAsked = view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && host.cloned()
                        .filter(clone -> clone.stage() == CloneStage.FAILED)
                        .isPresent();
        return isEnabled(host)
                && !clones.isOnTrial(host)
                && ((isRevised ? host.isOpen() : host.isReady())
                        || (host.powerState().isComingUp() && !isOnlyAsked));
    }

    static boolean isEnabled(Host host) {
        return host.settings().logonControl() == LogonControl.ENABLED;
    }

    /** Only a host that has listed its sessions is known to be empty. */
    private static boolean hasReported(Host host) {
        return host.isReady() && host.status().epoch() > 0;
    }
}
