package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;

/**
 * Reports that the machine of a lost host is off, or one that had failed to stop. A host with sessions stays lost: its
 * users have lost them.
 *
 * @param order of the host's power when the driver was asked
 */
public record MarkHostOff(HostId host, LogPosition order) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** A host that is off stays so. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
