package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.PowerFailure;
import java.util.Optional;

/**
 * Reports the result of a power action, after the last call of the driver has ended. A stop or a reset has succeeded
 * only when the driver has also reported that the machine is off.
 *
 * @param order of the host's power
 * @param failure the reason, at most 512 characters; empty for success
 */
public record ReportPower(HostId host, LogPosition order, Optional<String> failure) implements Command {

    public ReportPower {
        failure.ifPresent(reason -> Identifier.requireText("reason", reason, PowerFailure.MAX_REASON));
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** An order is settled once. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
