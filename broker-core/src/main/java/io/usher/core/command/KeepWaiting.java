package io.usher.core.command;

import io.usher.core.model.session.QueueEntryId;
import java.util.List;

/**
 * Confirms that the clients of these places are connected to a broker. Proposed by that broker; places that have ended
 * are skipped.
 *
 * @param ids at most {@value #MOST}
 */
public record KeepWaiting(List<QueueEntryId> ids) implements Command {

    /** Most places in one command, so that an entry of the log stays small. */
    public static final int MOST = 4_096;

    public KeepWaiting {
        if (ids.size() > MOST) {
            throw new IllegalArgumentException("places must be at most " + MOST + ", found " + ids.size());
        }
        ids = List.copyOf(ids);
    }

    @Override
    public boolean isEveryday() {
        return true;
    }

    /** Confirms again that the clients are waiting. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
