package io.usher.core.command;

import io.usher.core.model.session.QueueEntryId;
import java.util.List;

/**
 * Confirms that the clients of these places are connected to a broker. Proposed by that broker; places that have ended
 * are skipped.
 *
 * @param ids at most {@value #MAX}
 */
public record KeepWaiting(List<QueueEntryId> ids) implements Command {

    /** Maximum places in one command, so that an entry of the log stays small. */
    public static final int MAX = 4_096;

    public KeepWaiting {
        if (ids.size() > MAX) {
            throw new IllegalArgumentException(
                    "number of queue entries must be at most " + MAX + ", found " + ids.size());
        }
        ids = List.copyOf(ids);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Confirms again that the clients are waiting. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
