package io.usher.node.primary;

import io.usher.core.forecast.DuePower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.state.BrokerView;
import java.util.Optional;

/**
 * What the primary has to do for the machine of a host.
 *
 * @param order the position at which the host's power state began
 */
record PowerTask(HostId host, Machine machine, LogPosition order, Goal goal) {

    /** In order of urgency. */
    enum Goal {
        START,
        RESET,
        STOP,
        /** Find out whether a silent host was switched off behind Usher's back. */
        PROBE
    }

    /** The task that is due for a host, if any. */
    static Optional<PowerTask> of(BrokerView view, Host host, LogTime now) {
        if (host.power().isEmpty()) {
            return Optional.empty();
        }
        HostPower power = host.power().orElseThrow();
        boolean mayBeOff = DuePower.needsProbe(view, host, now);
        return power.dueAction(now)
                .map(action -> switch (action) {
                    case START -> Goal.START;
                    case RESET -> Goal.RESET;
                    case STOP -> Goal.STOP;
                })
                .or(() -> mayBeOff ? Optional.of(Goal.PROBE) : Optional.empty())
                .map(goal -> new PowerTask(host.id(), host.settings().machine().orElseThrow(), power.order(), goal));
    }
}
