package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The queries of {@link BrokerView} on sessions and the seats that they hold. */
public interface SessionView {

    /** See {@link BrokerView#stored()}. */
    State stored();

    /** Seats of a host; all zero for one that does not exist. */
    default SeatCount seats(HostId host) {
        return stored().sessions.seats(host);
    }

    /** A session that is live or ended recently. */
    default Optional<Session> session(SessionId id) {
        return stored().sessions.find(id).or(() -> stored().ended.find(id));
    }

    /** Live view of the live sessions. */
    default Collection<Session> sessions() {
        return stored().sessions.all();
    }

    /** The live session that was created last. */
    default Optional<Session> newestSession() {
        return stored().sessions.newest();
    }

    /** Live sessions with an id above the given one, up to the limit; for pages. */
    default List<Session> sessionsAfter(Optional<SessionId> after, int limit) {
        return stored().sessions.after(after, limit);
    }

    /** Live sessions of a user. */
    default List<Session> sessionsOf(UserName user) {
        return stored().sessions.of(user);
    }

    /** How many users have opened a resource in sessions that are live. */
    default int usersOf(ResourceId resource) {
        return stored().sessions.usersOf(resource);
    }

    /** Live sessions on a host. */
    default List<Session> sessionsOn(HostId host) {
        return stored().sessions.on(host);
    }

    /** Ended sessions that a host has been ordered to end, and still listed in its last inventory. */
    default List<Session> endedSessionsOn(HostId host) {
        return stored().ended.unconfirmedOn(host);
    }

    /** Live view of the ended sessions that are still kept. */
    default Collection<Session> endedSessions() {
        return stored().ended.all();
    }

    /** PENDING sessions whose lease is over at the given time, in order of deadline and id. */
    default List<Session> dueSessions(LogTime time, int limit) {
        return stored().sessions.due(time, limit);
    }

    /** Unattended sessions that are to be logged off at the given time, in order of time and id. */
    default List<Session> dueLogOffs(LogTime time, int limit) {
        return stored().logOffs.due(time, limit).stream()
                .map(id -> stored().sessions.find(id).orElseThrow())
                .toList();
    }

    /** Live sessions with an unused ticket whose reservation is over at the given time, in order of time and id. */
    default List<Session> dueReservations(LogTime time, int limit) {
        return stored().sessions.dueReservations(time, limit);
    }
}
