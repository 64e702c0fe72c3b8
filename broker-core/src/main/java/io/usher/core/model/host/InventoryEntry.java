package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionStatus;
import java.util.Optional;

/**
 * One session as its host reports it.
 *
 * @param key the host's own name for it, unique on the host, at most 128 characters
 * @param session the session whose ticket opened it, where the agent knows
 * @param unused whether no application is open in it any more; false where the host cannot tell
 * @param openResources what its session helper reports; empty if it has none, or if that is not connected
 * @param failedLaunch the latest launch that failed in it
 */
public record InventoryEntry(
        String key,
        Optional<SessionId> session,
        UserName user,
        ObservedState state,
        boolean unused,
        @AddedLater(level = 4) Optional<OpenResources> openResources,
        @AddedLater(level = 4) Optional<FailedLaunch> failedLaunch) {

    /** How agents begin the key of a user who was admitted and has no desktop yet. */
    public static final String ARRIVING_KEY = "arriving-";

    public InventoryEntry {
        Identifier.requireText("host's key of a session", key, SessionStatus.MAX_HOST_KEY);
    }

    /** A session of a host that cannot tell whether applications are open. */
    public InventoryEntry(String key, Optional<SessionId> session, UserName user, ObservedState state) {
        this(key, session, user, state, false);
    }

    /** A session without a report of a session helper. */
    public InventoryEntry(String key, Optional<SessionId> session, UserName user, ObservedState state, boolean unused) {
        this(key, session, user, state, unused, Optional.empty(), Optional.empty());
    }

    /** Whether it contains anything from a session helper. */
    public boolean hasHelperReport() {
        return openResources.isPresent() || failedLaunch.isPresent();
    }

    /** The same entry with the report of its session helper. */
    public InventoryEntry with(Optional<OpenResources> open, Optional<FailedLaunch> failed) {
        return new InventoryEntry(key, session, user, state, unused, open, failed);
    }
}
