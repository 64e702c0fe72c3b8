package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.Range;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.security.JoinToken;
import java.time.Duration;

/**
 * Asks for a permit to create the clone of a host. The primary calls the driver only after the answer, for the identity
 * in the answer, and ends its calls within the limit, counted from before it proposed this command.
 *
 * @param order of the host's power
 * @param identity ignored if the clone has one
 * @param tokenSha256 SHA-256 of the secret with which the machine joins, in hexadecimal
 * @param limit 1 ms to 1 hour
 */
public record PermitClone(HostId host, LogPosition order, CloneIdentity identity, String tokenSha256, Duration limit)
        implements Command {
    public PermitClone {
        JoinToken.requireHash(tokenSha256);
        Range.require("time limit", limit, Duration.ofMillis(1), PermitPowerCall.MAX_LIMIT);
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
