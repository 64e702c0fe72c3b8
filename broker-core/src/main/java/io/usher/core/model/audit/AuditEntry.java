package io.usher.core.model.audit;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.Origin;
import java.util.List;
import java.util.Optional;

/**
 * An entry of the audit trail.
 *
 * @param position of the command
 * @param time log time of the command
 * @param origin identity of the caller; empty for commands of the brokers themselves
 * @param command kind of the command
 * @param changes changed fields; the first ones of many
 * @param hasMore whether the command changed more than is listed
 * @param former the object before the change, so that the change can be reverted; empty where that requires nothing, is
 *     not possible, or takes more space than allowed
 * @param hash SHA-256 over the hash of the entry before and everything above, in hexadecimal: an entry cannot be
 *     changed or removed without a trace
 */
public record AuditEntry(
        LogPosition position,
        LogTime time,
        Optional<Origin> origin,
        String command,
        List<AuditChange> changes,
        boolean hasMore,
        Optional<Former> former,
        String hash) {

    public AuditEntry {
        changes = List.copyOf(changes);
    }

    /** The entry with another hash; its own is left out when the hash is computed. */
    public AuditEntry withHash(String other) {
        return new AuditEntry(position, time, origin, command, changes, hasMore, former, other);
    }
}
