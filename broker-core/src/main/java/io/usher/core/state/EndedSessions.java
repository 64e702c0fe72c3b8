package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.table.DeadlineIndex;
import io.usher.core.state.table.PagedTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The latest ended sessions, and those that their hosts have yet to end. The two have separate bounds: the sessions
 * that a busy site ends in a minute must not displace the orders for a lost host, or its sessions would count as new
 * when it returns.
 */
final class EndedSessions {

    private final PagedTable<LogPosition, Session> byId = new PagedTable<>(Session::created);
    // In the order of dropping, which follows from the sessions, so that a restored broker drops the same. The
    // positions that name them are in memory with them; their ids are not.
    private final DeadlineIndex<LogPosition, LogPosition> settled = new DeadlineIndex<>();
    private final DeadlineIndex<LogPosition, LogPosition> unconfirmed = new DeadlineIndex<>();
    private final SortedMap<HostId, SortedMap<SessionId, Session>> unconfirmedByHost = new TreeMap<>();
    private final int maxSettled;
    private final int maxUnconfirmed;

    EndedSessions(int maxSettled, int maxUnconfirmed) {
        this.maxSettled = maxSettled;
        this.maxUnconfirmed = maxUnconfirmed;
    }

    Optional<Session> find(SessionId id) {
        return byId.find(id.created());
    }

    /** Ended sessions that the host has been ordered to end, and still listed in its last inventory. */
    List<Session> unconfirmedOn(HostId host) {
        SortedMap<SessionId, Session> sessions = unconfirmedByHost.get(host);
        return sessions == null ? List.of() : List.copyOf(sessions.values());
    }

    /** Live view, in order of id. */
    Collection<Session> all() {
        return byId.all();
    }

    /**
     * Adds a session that has ended.
     *
     * @return whether it is new here
     */
    boolean put(Session session) {
        Optional<Session> before = byId.put(session);
        before.ifPresent(this::unindex);
        if (isUnconfirmed(session)) {
            unconfirmed.add(session.changed(), session.created());
            unconfirmedByHost
                    .computeIfAbsent(session.host(), host -> new TreeMap<>())
                    .put(session.id(), session);
        } else {
            settled.add(session.changed(), session.created());
        }
        return before.isEmpty();
    }

    /**
     * Enforces the bounds. To be called after a command, not within: the events of one command were decided on the same
     * view, and a later one may change a session that an earlier one would displace.
     */
    void forgetOldest() {
        while (settled.size() > maxSettled) {
            remove(settled.first());
        }
        while (unconfirmed.size() > maxUnconfirmed) {
            remove(unconfirmed.first());
        }
    }

    private void remove(LogPosition created) {
        byId.remove(created).ifPresent(this::unindex);
    }

    private void unindex(Session session) {
        if (!isUnconfirmed(session)) {
            settled.remove(session.changed(), session.created());
            return;
        }
        unconfirmed.remove(session.changed(), session.created());
        unconfirmedByHost.computeIfPresent(session.host(), (host, sessions) -> {
            sessions.remove(session.id());
            return sessions.isEmpty() ? null : sessions;
        });
    }

    private static boolean isUnconfirmed(Session session) {
        return session.status().action().isPresent();
    }
}
