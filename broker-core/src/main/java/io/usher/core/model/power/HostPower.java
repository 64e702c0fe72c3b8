package io.usher.core.model.power;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * The power of a host that has a machine.
 *
 * @param since when the state began
 * @param order position at which the state began; reports of drivers name it
 * @param started whether a driver has carried out the order, which did not end the state
 * @param permit given for the latest stop or reset; the host gets no user while it is valid
 * @param stopRequested whether the machine may have been asked to shut down, and was not seen off since. It may obey at
 *     any time, so the host gets no user
 * @param failure kept until that action succeeds
 * @param idleSince since when its pool has not needed it
 * @param cloned present while the host has a machine from its pool's template
 * @param surplus whether the other hosts of its pool would suffice. It then gets users last, so that it can empty
 */
public record HostPower(
        PowerState state,
        LogTime since,
        LogPosition order,
        PowerCause cause,
        boolean started,
        MachineUse use,
        Optional<PowerPermit> permit,
        boolean stopRequested,
        Optional<PowerFailure> failure,
        Optional<LogTime> idleSince,
        @AddedLater(level = 5) boolean surplus,
        @AddedLater(level = 6) Optional<HostClone> cloned) {

    /** The power of a machine that was just given to a host. */
    public static final HostPower INITIAL = new HostPower(
            PowerState.ON,
            LogTime.ZERO,
            LogPosition.NONE,
            PowerCause.EXTERNAL,
            false,
            MachineUse.USED,
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty());

    /** The power of a host whose pool has not created a machine for it. */
    public static final HostPower ABSENT =
            INITIAL.with(MachineUse.CLEAN).in(PowerState.ABSENT, PowerCause.TEMPLATE, LogTime.ZERO, LogPosition.NONE);

    /**
     * The action that the primary has to carry out now. A stop or a reset that several brokers were permitted is
     * repeated when the permit is over: only then is it certain that no call follows the confirmation.
     */
    public Optional<PowerAction> dueAction(LogTime now) {
        if (started && (state == PowerState.STARTING || mayBeStopped(now))) {
            return Optional.empty();
        }
        return switch (state) {
            case STARTING -> Optional.of(PowerAction.START);
            case STOPPING -> Optional.of(PowerAction.STOP);
            case RESETTING -> Optional.of(PowerAction.RESET);
            case CREATING -> Optional.of(PowerAction.CREATE);
            case DELETING -> cloned.filter(clone -> !clone.mayBeCreated(now)).map(clone -> PowerAction.DELETE);
            case ON, OFF, FAILED, ABSENT -> Optional.empty();
        };
    }

    /** Whether a call of a driver may still switch the machine off. */
    public boolean mayBeStopped(LogTime now) {
        return permit.filter(given -> given.expires().isAfter(now)).isPresent();
    }

    /** Whether the machine may still be switched off, by a late call or by a request that it has received. */
    public boolean mayGoOff() {
        return isGoingDown() || stopRequested;
    }

    /** Whether it is being stopped, reset or deleted. */
    public boolean isGoingDown() {
        return state == PowerState.STOPPING || state == PowerState.RESETTING || state == PowerState.DELETING;
    }

    /** Whether the host's pool creates and deletes its machines. */
    public boolean isFromTemplate() {
        return state == PowerState.ABSENT || cloned.isPresent();
    }

    /** Whether it is a personal desktop that was used. No other user gets it, and only an administrator deletes it. */
    public boolean isPersonal() {
        return use == MachineUse.USED && cloned.filter(HostClone::personal).isPresent();
    }

    /** Whether an administrator has ordered its present state. */
    public boolean isOrderedByHand() {
        return cause == PowerCause.ADMINISTRATOR;
    }

    /**
     * The power in a site that has lost a part of its history. An order to erase the machine is not current.
     *
     * @param canTell whether its agent will say if it was used since
     */
    public HostPower doubted(boolean canTell) {
        boolean isErased = state == PowerState.DELETING || state == PowerState.RESETTING;
        HostPower power = isErased ? in(state, PowerCause.EXTERNAL, since, order) : this;
        return canTell || state == PowerState.ABSENT ? power : power.with(MachineUse.USED);
    }

    /** The same below feature level 7. A clone may have had users since, and an order to delete it is not current. */
    public HostPower restored() {
        if (cloned.isEmpty()) {
            return this;
        }
        return (state == PowerState.DELETING ? in(state, PowerCause.EXTERNAL, since, order) : this)
                .with(MachineUse.USED);
    }

    /** Whether the pause after a failure of the action is still running. */
    public boolean isPaused(PowerAction action, LogTime now) {
        return hasFailed(action) && failure.orElseThrow().pauseEnds().isAfter(now);
    }

    /** Whether this action is the one that failed last. */
    public boolean hasFailed(PowerAction action) {
        return failure.filter(latest -> latest.action() == action).isPresent();
    }

    /** Whether the action has failed more than once in a row. */
    public boolean hasFailedRepeatedly(PowerAction action) {
        return hasFailed(action) && failure.orElseThrow().count() > 1;
    }

    /** Begins a state. */
    public HostPower in(PowerState next, PowerCause why, LogTime now, LogPosition position) {
        Optional<PowerPermit> valid = permit.filter(given -> given.expires().isAfter(now));
        return new HostPower(
                next, now, position, why, false, use, valid, stopRequested, failure, Optional.empty(), false, cloned);
    }

    /** Begins the state FAILED. */
    public HostPower failed(PowerAction action, String reason, LogTime now, LogPosition position) {
        int before = hasFailed(action) ? failure.orElseThrow().count() : 0;
        PowerFailure latest = new PowerFailure(action, reason, now, Math.min(before + 1, PowerFailure.MAX_COUNT));
        return new HostPower(
                PowerState.FAILED,
                now,
                position,
                cause,
                false,
                use,
                permit,
                stopRequested,
                Optional.of(latest),
                Optional.empty(),
                false,
                cloned);
    }

    /** Forgets failures of the action. */
    public HostPower succeeded(PowerAction action) {
        Optional<PowerFailure> other = failure.filter(latest -> latest.action() != action);
        return new HostPower(
                state, since, order, cause, started, use, permit, stopRequested, other, idleSince, surplus, cloned);
    }

    public HostPower withStarted(boolean done) {
        return new HostPower(
                state, since, order, cause, done, use, permit, stopRequested, failure, idleSince, surplus, cloned);
    }

    public HostPower with(MachineUse newUse) {
        return new HostPower(
                state,
                since,
                order,
                cause,
                started,
                newUse,
                permit,
                stopRequested,
                failure,
                idleSince,
                surplus,
                cloned);
    }

    public HostPower withPermit(Optional<PowerPermit> newPermit) {
        return new HostPower(
                state,
                since,
                order,
                cause,
                started,
                use,
                newPermit,
                stopRequested,
                failure,
                idleSince,
                surplus,
                cloned);
    }

    public HostPower withStopRequested(boolean requested) {
        return new HostPower(
                state, since, order, cause, started, use, permit, requested, failure, idleSince, surplus, cloned);
    }

    public HostPower withIdleSince(Optional<LogTime> time) {
        return new HostPower(
                state, since, order, cause, started, use, permit, stopRequested, failure, time, surplus, cloned);
    }

    public HostPower withSurplus(boolean isSurplus) {
        return new HostPower(
                state, since, order, cause, started, use, permit, stopRequested, failure, idleSince, isSurplus, cloned);
    }

    public HostPower with(HostClone clone) {
        return new HostPower(
                state,
                since,
                order,
                cause,
                started,
                use,
                permit,
                stopRequested,
                failure,
                idleSince,
                surplus,
                Optional.of(clone));
    }
}
