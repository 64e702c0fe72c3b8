package io.usher.core.command;

import io.usher.core.model.host.HostId;
import io.usher.core.model.power.PowerAction;

/** Starts, stops or resets the machine of a host. A host that is in use is neither stopped nor reset. */
public record ControlHostPower(HostId host, PowerAction action) implements Command {
    public ControlHostPower {
        if (!PowerAction.REQUESTS.contains(action)) {
            throw new IllegalArgumentException("only a pool creates and deletes machines, found " + action);
        }
    }
}
