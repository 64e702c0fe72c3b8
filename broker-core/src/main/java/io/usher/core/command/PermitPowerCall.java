package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.Range;
import io.usher.core.model.host.HostId;
import java.time.Duration;

/**
 * Asks for a permit to stop, reset or delete a machine. The primary calls the driver only after the answer, and ends
 * its calls within the limit, counted from before it proposed this command. The host gets no user until then.
 *
 * @param order of the host's power
 * @param limit 1 ms to 1 hour
 */
public record PermitPowerCall(HostId host, LogPosition order, Duration limit) implements Command {

    /** The longest limit. */
    public static final Duration MAX_LIMIT = Duration.ofHours(1);

    public PermitPowerCall {
        Range.require("time limit", limit, Duration.ofMillis(1), MAX_LIMIT);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** A repetition only makes the permit last until it expires. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
