package io.usher.core.model.host;

import io.usher.core.model.session.SessionId;
import java.util.List;

/**
 * Marks an inventory that has only what has changed, so that its cost does not depend on how full the host is.
 *
 * @param gone the sessions that the host no longer has
 */
public record PartialInventory(List<SessionId> gone) {

    public PartialInventory {
        gone = List.copyOf(gone);
    }
}
