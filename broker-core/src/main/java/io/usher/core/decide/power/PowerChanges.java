package io.usher.core.decide.power;

import io.usher.core.decide.clone.CloneRules;
import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Load;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.Optional;

/** The transitions of a host's power. All hosts that are passed have a machine, except where stated. */
public final class PowerChanges {

    /** An agent that returns this soon after a stop was never gone. */
    private static final Duration SHORTEST_SLEEP = Duration.ofSeconds(30);

    private static final String STILL_RUNNING = "the driver reported it as off, but it is still running";

    private final BrokerView view;
    private final LogPosition position;
    private final LogTime now;

    public PowerChanges(BrokerView view, LogPosition position, LogTime now) {
        this.view = view;
        this.position = position;
        this.now = now;
    }

    /**
     * Whether a user may be working on the host. One that is up may still run sessions that it has to end. A login that
     * was reported after the order for a deletion or a stop counts even if the host has been lost since.
     */
    boolean isInUse(Host host) {
        boolean isLoginNews = view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && host.power()
                        .filter(HostPower::isGoingDown)
                        .filter(power -> !power.isOrderedByHand()
                                || host.status().load().reported().compareTo(power.order()) >= 0)
                        .isPresent();
        return view.seats(host.id()).taken() > 0
                || (host.isUp() && !isEmpty(host))
                || ((host.powerState() == PowerState.DELETING || isLoginNews)
                        && host.status().load().logins() > 0);
    }

    /** Whether it has no session, and nobody was logged in by other means at its latest report. */
    boolean isEmpty(Host host) {
        return hasNoSession(host) && host.status().load().logins() == 0;
    }

    /**
     * Whether the brokers need to know if a silent host, which may lack a machine, has gone off: one that is lost, or
     * one that still counts as shutting down. A failed reset is repeated instead, where possible.
     */
    public boolean needsProbe(Host host) {
        if (host.power().isEmpty() || host.isUp()) {
            return false;
        }
        HostPower power = power(host);
        if (power.state() != PowerState.FAILED) {
            return host.isLost() && hasNoSession(host);
        }
        return view.featureLevel().covers(FeatureLevel.REVISED_POWER)
                && power.stopRequested()
                && !power.mayBeStopped(now)
                && (power.hasFailed(PowerAction.STOP) || !isEmpty(host));
    }

    /** A probe has found the machine off. */
    Host foundOff(Host host) {
        HostPower power = power(host);
        return switchedOff(host)
                .with(
                        host.isLost()
                                ? power.in(PowerState.OFF, PowerCause.EXTERNAL, now, position)
                                : power.succeeded(PowerAction.STOP)
                                        .withStopRequested(false)
                                        .in(PowerState.OFF, power.cause(), now, position));
    }

    private static Host switchedOff(Host host) {
        HostStatus status = host.status();
        return host.withStatus(status.withLoad(status.load().switchedOff(), status.settled()));
    }

    /** Whether it has no session at all, not even one that was given up while the host was lost. */
    boolean hasNoSession(Host host) {
        return view.seats(host.id()).taken() == 0
                && view.endedSessionsOn(host.id()).isEmpty();
    }

    Host begin(Host host, PowerAction action, PowerCause cause) {
        if (action == PowerAction.DELETE && host.machine().isEmpty()) {
            // No driver was permitted to create it.
            return deleted(host);
        }
        HostPower power = power(host);
        // An administrator who deletes a lost clone has decided that its last logins do not count.
        Host ordered = action == PowerAction.DELETE && !host.isUp() ? switchedOff(host) : host;
        return ordered.with(
                switch (action) {
                    case START -> power.in(PowerState.STARTING, cause, now, position);
                    // Otherwise the start that follows a reset would undo the stop.
                    case STOP ->
                        power.with(power.use() == MachineUse.RESET ? MachineUse.USED : power.use())
                                .in(PowerState.STOPPING, cause, now, position);
                    case RESET -> power.with(MachineUse.USED).in(PowerState.RESETTING, cause, now, position);
                    case DELETE -> power.in(PowerState.DELETING, cause, now, position);
                    case CREATE -> throw new IllegalArgumentException("a clone needs a version of its pool's template");
                });
    }

    /** The driver has confirmed that the clone exists. A permit that no other primary shares ends with the report. */
    Host created(Host host) {
        HostClone clone = host.cloned().orElseThrow();
        Host exists = host.with(clone.withCreation(clone.creation().filter(PowerPermit::shared)));
        return begin(exists, PowerAction.START, power(host).cause());
    }

    /** The clone is gone. Its successor inherits neither its lease, nor its health, nor its files. */
    Host deleted(Host host) {
        return host.withStatus(new HostStatus(HostState.LOST, now, Load.NONE, 0), position)
                .with(HostFiles.NONE)
                .with(HostPower.ABSENT.in(PowerState.ABSENT, power(host).cause(), now, position));
    }

    /** The host with a machine that was found on the hypervisor. */
    Host adopted(Host former, HostClone clone) {
        Host host = deleted(former).with(clone).used().with(HostFiles.NONE.doubted());
        return begin(host, PowerAction.START, PowerCause.TEMPLATE);
    }

    Host on(Host host) {
        HostPower power = power(host);
        PowerCause cause = power.state() == PowerState.OFF ? PowerCause.EXTERNAL : power.cause();
        return host.with(power.succeeded(PowerAction.START).in(PowerState.ON, cause, now, position));
    }

    Host failed(Host host, PowerAction action, String reason) {
        return host.with(power(host).failed(action, reason, now, position));
    }

    /**
     * The driver has confirmed a stop or a reset. An empty host gives up its lease at once, so that its next agent is
     * recognized. An agentless one cannot: its gateway would register it again before it notices.
     */
    Host off(Host before, PowerAction action) {
        Host host = switchedOff(before);
        HostPower power = power(host);
        boolean isEmpty = !isInUse(host);
        Host off = host.with(power.succeeded(action)
                .with(action == PowerAction.RESET && isEmpty ? MachineUse.RESET : power.use())
                .withPermit(Optional.empty())
                .withStopRequested(false)
                .in(PowerState.OFF, power.cause(), now, position));
        return host.isUp() && isEmpty && !isAgentless(host)
                ? off.withStatus(host.status().lost(now), position)
                : off;
    }

    /**
     * The host, with or without a machine, after the registration of a new incarnation.
     *
     * @param isRestarted whether it is another run of the agent
     */
    public Host registered(Host host, boolean isRestarted) {
        if (host.power().isEmpty()) {
            return host;
        }
        HostPower power = power(host);
        boolean isSameRun = !isRestarted && !isAgentless(host);
        if (power.use() == MachineUse.RESET) {
            return isSameRun
                    ? stillRunning(host, PowerAction.RESET)
                    : advanced(host.with(power.with(MachineUse.CLEAN))
                            .with(host.files().released(position)));
        }
        boolean wasJustStopped = power.state() == PowerState.OFF
                && power.cause() != PowerCause.EXTERNAL
                && power.since().plus(SHORTEST_SLEEP).isAfter(now);
        return isSameRun && wasJustStopped ? stillRunning(host, PowerAction.STOP) : advanced(host);
    }

    /** Makes the transition that is due. No host is turned ON while a late call may still stop its machine. */
    Host advanced(Host host) {
        HostPower power = power(host);
        if (power.mayBeStopped(now)) {
            return host;
        }
        return switch (power.state()) {
            case ON, ABSENT -> host;
            case CREATING -> timedOut(host, PowerAction.CREATE);
            case STARTING -> host.isUp() ? on(host) : timedOut(host, PowerAction.START);
            // A user has logged on without asking a broker.
            case STOPPING, RESETTING, DELETING ->
                isInUse(host) || CloneRules.isErasureVoid(view, host) ? interrupted(host) : host;
            case OFF -> host.isUp() ? runsWhileOff(host) : host;
            case FAILED -> host.isUp() && !power.stopRequested() ? on(host) : host;
        };
    }

    private Host runsWhileOff(Host host) {
        boolean isNewAgent =
                host.incarnation().registered().compareTo(power(host).order()) > 0;
        return isNewAgent ? on(host) : timedOut(host, PowerAction.STOP);
    }

    private Host interrupted(Host host) {
        HostPower power = power(host);
        PowerAction action = switch (power.state()) {
            case STOPPING -> PowerAction.STOP;
            case DELETING -> PowerAction.DELETE;
            default -> PowerAction.RESET;
        };
        return power.stopRequested() ? failed(host, action, "a user has logged on meanwhile") : on(host);
    }

    /** The machine may be shutting down, or hold the files of its last user. */
    private Host stillRunning(Host host, PowerAction action) {
        return failed(host.with(power(host).with(MachineUse.USED).withStopRequested(true)), action, STILL_RUNNING);
    }

    private Host timedOut(Host host, PowerAction action) {
        HostPower power = power(host);
        Duration timeout = policy(host).startTimeout();
        if (power.since().plus(timeout).isAfter(now)) {
            return host;
        }
        if (action == PowerAction.STOP) {
            return stillRunning(host, action);
        }
        String verb = action == PowerAction.CREATE ? "create" : "start";
        String what = power.started() ? PowerFailure.NOT_REGISTERED : "the driver did not " + verb + " it";
        return failed(host, action, what + PowerFailure.within(timeout, view.featureLevel()));
    }

    /** Whether a start can be ordered. The registration that ends it needs a host that is not up. */
    static boolean isStartable(Host host) {
        return host.power()
                        .filter(power -> !host.isUp()
                                && !power.isGoingDown()
                                && !power.stopRequested()
                                && !power.state().isComingUp())
                        .isPresent()
                && canRegister(host);
    }

    /** A clone gets one chance to join. */
    static boolean canRegister(Host host) {
        return !host.isFromTemplate()
                || host.cloned().filter(HostClone::hasJoined).isPresent();
    }

    PowerPolicy policy(Host host) {
        return view.pool(host.pool()).orElseThrow().settings().powerPolicy();
    }

    static boolean isAgentless(Host host) {
        return host.settings().agentlessAddress().isPresent();
    }

    static HostPower power(Host host) {
        return host.power().orElseThrow();
    }

    /** The event for a change of power. */
    public static Event event(Host host) {
        return new Event.HostChanged(host, HostChange.POWER_CHANGED);
    }
}
