package io.usher.node.agent.session;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The sessions of one host, and the operations on them and on the host. Implementations are safe for use by several
 * threads; each call may take as long as a time limit of the source and no longer.
 */
public interface SessionSource {

    /**
     * Returns every session on the host, in order of their keys.
     *
     * @throws SessionSourceException if the list is incomplete: sessions missing from it would count as ended
     */
    List<ObservedSession> observe() throws SessionSourceException;

    /**
     * Returns the keys of all sessions. Faster than {@link #observe()} if that has to ask a directory for their owners.
     *
     * @throws SessionSourceException if the list is incomplete
     */
    default List<String> keys() throws SessionSourceException {
        return observe().stream().map(ObservedSession::key).toList();
    }

    /**
     * Returns how many sessions the session host accepts at a time, as of the last observation; 0 if it has no limit or
     * does not report one. Does not block.
     */
    default int sessionLimit() {
        return 0;
    }

    /**
     * Returns the users to whom the session host gave no desktop although it accepted their password, each with the
     * time since boot of the failure, as of the last observation. Empty if the source does not report it. Does not
     * block.
     */
    default Map<String, Duration> unserved() {
        return Map.of();
    }

    /**
     * Returns the process that has opened each session with PAM, by key, as of the last observation. Includes sessions
     * that still run although they are no longer listed. Empty if the source does not know. Does not block.
     */
    default Map<String, Long> leaders() {
        return Map.of();
    }

    /** Whether each session is a whole desktop, of which a user has one, although it has no X server. */
    default boolean hasDesktopsOnly() {
        return false;
    }

    /** Returns when the user last locked the screen, as time since boot, if the source knows. Does not block. */
    default Optional<Duration> locked(String key) {
        return Optional.empty();
    }

    /** Returns, once, whether a session that has ended is known to have crashed. Does not block. */
    default boolean takeCrash(String key) {
        return false;
    }

    /** Returns the state of xrdp as of the last observation. Does not block. */
    default XrdpStatus xrdp() {
        return XrdpStatus.NONE;
    }

    /**
     * Returns the key of the desktop that each connection has reached: several if they cannot be told apart, and none
     * if the connection leads to something unknown. Omits those that have not logged on.
     *
     * @throws SessionSourceException if that cannot be found out, or this source does not support it
     */
    default Map<HostConnection, Set<String>> desktopsOf(Set<HostConnection> connections) throws SessionSourceException {
        throw SessionSourceException.unsupported("find the desktop of a connection");
    }

    /**
     * Returns the time since the last input on a session's display.
     *
     * @throws SessionSourceException if that cannot be found out, or this source does not support it
     */
    default Duration idleTime(ObservedSession session) throws SessionSourceException {
        throw SessionSourceException.unsupported("measure idle time");
    }

    /**
     * Ends a session and everything that runs in it. Returns when the request was made; {@link #observe()} shows
     * whether the session has ended. A key that no longer exists is no error.
     *
     * @throws SessionSourceException if the request failed
     */
    void end(String key) throws SessionSourceException;

    /**
     * Disconnects the client and keeps the session running. A key that no longer exists, or has no client, is no error.
     *
     * @throws SessionSourceException if the client could not be disconnected
     */
    void disconnect(String key) throws SessionSourceException;

    /**
     * Ends a session by force. Otherwise as {@link #end}.
     *
     * @throws SessionSourceException if it could not be ended, or this source does not support it
     */
    default void reset(String key) throws SessionSourceException {
        throw SessionSourceException.unsupported("end sessions by force");
    }

    /**
     * Shows the user a message. Returns when it is shown, read or not.
     *
     * @throws SessionSourceException if it could not be shown, or this source does not support it
     */
    default void message(String key, UserMessage message) throws SessionSourceException {
        throw SessionSourceException.unsupported("show messages");
    }

    /**
     * Restarts the host itself. Returns when the restart has begun.
     *
     * @throws SessionSourceException if it could not begin, or this source does not support it
     */
    default void reboot() throws SessionSourceException {
        throw SessionSourceException.unsupported("reboot the host");
    }
}
