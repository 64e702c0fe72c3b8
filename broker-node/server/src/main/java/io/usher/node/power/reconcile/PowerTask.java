package io.usher.node.power.reconcile;

import io.usher.core.forecast.DuePower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/**
 * What the primary has to do for the machine of a host.
 *
 * @param machine for a creation, the template
 * @param order the position at which the host's power state began
 * @param identity of a clone; empty for a creation, during which it is chosen
 * @param brokers for a creation, the API addresses at which the clone joins
 */
record PowerTask(
        HostId host,
        Machine machine,
        LogPosition order,
        Goal goal,
        Optional<CloneIdentity> identity,
        List<String> brokers) {
    /** In order of urgency. */
    enum Goal {
        START,
        CREATE,
        RESET,
        DELETE,
        STOP,
        /** Find out whether a silent host was switched off behind Usher's back. */
        PROBE
    }

    /** The task that is due for a host, if any. */
    static Optional<PowerTask> of(BrokerView view, Host host, LogTime now) {
        if (host.power().isEmpty()) {
            return Optional.empty();
        }
        boolean mayBeOff = host.machine().isPresent() && DuePower.needsProbe(view, host, now);
        return DuePower.action(view, host, now)
                .map(action -> switch (action) {
                    case START -> Goal.START;
                    case CREATE -> Goal.CREATE;
                    case RESET -> Goal.RESET;
                    case DELETE -> Goal.DELETE;
                    case STOP -> Goal.STOP;
                })
                .or(() -> mayBeOff ? Optional.of(Goal.PROBE) : Optional.empty())
                .map(goal -> of(view, host, goal));
    }

    private static PowerTask of(BrokerView view, Host host, Goal goal) {
        LogPosition order = host.power().orElseThrow().order();
        if (goal != Goal.CREATE) {
            Optional<CloneIdentity> identity = host.cloned().flatMap(HostClone::identity);
            return new PowerTask(host.id(), host.machine().orElseThrow(), order, goal, identity, List.of());
        }
        List<String> brokers = view.brokers().stream()
                .filter(broker -> broker.isMember() && broker.settings().enabled())
                .map(BrokerProfile::apiAddress)
                .toList();
        return new PowerTask(host.id(), host.cloned().orElseThrow().template(), order, goal, Optional.empty(), brokers);
    }

    /** Whether both may call the driver for the same machine. Clones of one template are created side by side. */
    boolean conflictsWith(PowerTask other) {
        return (goal == Goal.CREATE || other.goal == Goal.CREATE)
                ? host.equals(other.host)
                : machine.equals(other.machine);
    }
}
