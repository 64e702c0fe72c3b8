package io.usher.node.power.clone;

import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerFailure;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.PowerDriver;

/** Starts and stops a clone only while it has its mark, since another machine may have got its id. */
public record MarkedMachine(PowerDriver power, CloneDriver clones, Mark mark) implements PowerDriver {
    @Override
    public State state(DriverCall call) throws DriverException, InterruptedException {
        return isThere(call, PowerAction.STOP) ? power.state(call) : State.OFF;
    }

    @Override
    public void start(DriverCall call) throws DriverException, InterruptedException {
        if (isThere(call, PowerAction.START)) {
            power.start(call);
        }
    }

    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        if (isThere(call, PowerAction.STOP)) {
            power.stop(call);
        }
    }

    @Override
    public void reset(DriverCall call) throws DriverException {
        throw new DriverException("a clone has no snapshot");
    }

    private boolean isThere(DriverCall call, PowerAction action) throws DriverException, InterruptedException {
        return switch (clones.inspect(call, mark).next(action, false)) {
            case CALL -> true;
            case DONE -> false;
            case WAIT -> throw new DriverException("another operation holds the machine");
            case FAIL -> throw new DriverException(PowerFailure.GONE);
        };
    }
}
