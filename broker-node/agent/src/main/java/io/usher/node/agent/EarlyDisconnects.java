package io.usher.node.agent;

import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks users whose client has disconnected before the host showed a desktop for them. If none follows, and the
 * session host reports that it accepted the user's password, the logon has failed: the session host may be full, or
 * unable to start a desktop. Otherwise the user has given up at the logon window. Used by the loop alone.
 */
final class EarlyDisconnects {
    /**
     * A session host that has accepted a user starts the desktop within this time, even if the client has disconnected.
     */
    private static final Duration LATE_DESKTOP = Duration.ofSeconds(3);

    private final Presence presence;
    private final Map<SessionId, Departure> waiting = new TreeMap<>();

    private record Departure(Fence ticket, Duration until) {}

    EarlyDisconnects(Presence presence) {
        this.presence = presence;
    }

    /** Records that the client of an admitted user has disconnected. */
    void left(Entry.Granted entry, Duration now) {
        if (!isSettled(entry.session())) {
            waiting.put(entry.session(), new Departure(entry.fence(), now.plus(LATE_DESKTOP)));
        }
    }

    /** Records that the user has returned. */
    void returned(SessionId session) {
        waiting.remove(session);
    }

    /** Forgets all users: with a new registration the brokers know none of the tickets. */
    void clear() {
        waiting.clear();
    }

    /**
     * Returns the tickets of users whose logon has failed according to the latest list of sessions, each once.
     *
     * @param unserved the users to whom the session host gave no desktop, according to itself
     */
    Map<Fence, SessionId> takeFailed(Map<String, Duration> unserved, Duration now) {
        Map<Fence, SessionId> failed = new LinkedHashMap<>();
        waiting.entrySet().removeIf(departed -> {
            SessionId session = departed.getKey();
            if (presence.isHere(session)) {
                return isSettled(session);
            }
            boolean isOver = now.compareTo(departed.getValue().until()) >= 0;
            if (isOver && presence.isWithoutDesktop(session)) {
                if (presence.isLoggedSinceArrival(session, unserved)) {
                    failed.put(departed.getValue().ticket(), session);
                } else if (presence.isExpectedBack(session)) {
                    return false;
                }
                presence.cameToNothing(session);
            }
            return isOver;
        });
        return failed;
    }

    /** A desktop that its user has not reached may still end, and the arrival would then keep the session's seat. */
    private boolean isSettled(SessionId session) {
        return presence.isHere(session) && !presence.isArriving(session);
    }
}
