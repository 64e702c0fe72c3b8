package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.Session;
import io.usher.core.state.table.PagedTable;
import java.util.Collection;
import java.util.List;

/** The live sessions in which one resource was opened, and the number of their users. */
final class ResourceUse {

    private final ResourceId resource;
    private final PagedTable<LogPosition, Session> sessions = new PagedTable<>(Session::created);
    private int users;

    ResourceUse(ResourceId resource) {
        this.resource = resource;
    }

    int users() {
        return users;
    }

    Collection<Session> sessions() {
        return sessions.all();
    }

    /** @param others the user's other sessions, without this one */
    void add(Session session, List<Session> others) {
        sessions.put(session);
        users += isOpenIn(others) ? 0 : 1;
    }

    /** Updates a present session. */
    void replace(Session session) {
        sessions.put(session);
    }

    /** @param others the user's other sessions, without this one */
    void remove(Session session, List<Session> others) {
        sessions.remove(session.created());
        users -= isOpenIn(others) ? 0 : 1;
    }

    private boolean isOpenIn(List<Session> others) {
        return !others.isEmpty() && others.stream().anyMatch(session -> session.hasOpened(resource));
    }
}
