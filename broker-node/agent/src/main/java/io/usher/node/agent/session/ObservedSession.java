package io.usher.node.agent.session;

import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import java.time.Instant;
import java.util.Optional;

/**
 * One session as its host sees it.
 *
 * @param key the host's own name for it, without control characters; never used again for another session
 * @param user owner of the session
 * @param state whether a client is connected; never {@link ObservedState#ARRIVING}, since a session cannot be observed
 *     before it exists
 * @param clientAddress address of the client, if the source knows it
 * @param started when it began by the host's clock; for people only
 * @param unused whether no application is open in it any more; false where the source cannot tell
 * @param display its X server; empty unless the source is xrdp
 */
public record ObservedSession(
        String key,
        UserName user,
        ObservedState state,
        Optional<String> clientAddress,
        Instant started,
        boolean unused,
        Optional<XDisplay> display) {

    /** Longest key in characters, as the brokers accept it. */
    public static final int MAX_KEY = 128;

    public ObservedSession {
        if (key.isEmpty() || key.length() > MAX_KEY) {
            throw new IllegalArgumentException(
                    "expected a session key of 1 to " + MAX_KEY + " characters, found " + key.length());
        }
        // The rule of the brokers: they reject an inventory with one bad key in it, and the host would be lost.
        var unusedEntry = new InventoryEntry(key, Optional.empty(), user, state);
        if (state == ObservedState.ARRIVING) {
            throw new IllegalArgumentException("expected an active, idle or disconnected session, found " + state);
        }
    }

    /** A session of a source that does not know whether applications are open. */
    public ObservedSession(
            String key, UserName user, ObservedState state, Optional<String> clientAddress, Instant started) {
        this(key, user, state, clientAddress, started, false, Optional.empty());
    }
}
