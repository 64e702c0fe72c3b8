package io.usher.node.agent;

import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.util.Optional;

/** The decision whether a user may enter the host. */
public sealed interface Entry {

    /**
     * The user may enter.
     *
     * @param session the session that the ticket names
     * @param user owner of the session; empty if no broker could be asked
     * @param fence of the ticket
     */
    record Granted(SessionId session, Optional<String> user, Fence fence) implements Entry {}

    /**
     * The user may not enter.
     *
     * @param reason stable name in lower case
     */
    record Denied(String reason) implements Entry {}
}
