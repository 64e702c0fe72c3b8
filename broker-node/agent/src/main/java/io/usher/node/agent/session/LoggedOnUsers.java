package io.usher.node.agent.session;

import io.usher.core.model.security.UserName;
import java.time.Instant;
import java.util.Map;

/**
 * A host's own complete list of the users who have a session.
 *
 * @param connected for each user, whether a client is connected
 * @param asOf when the list was requested; it may lack any later change
 */
public record LoggedOnUsers(Map<UserName, Boolean> connected, Instant asOf) {
    public LoggedOnUsers {
        connected = Map.copyOf(connected);
    }
}
