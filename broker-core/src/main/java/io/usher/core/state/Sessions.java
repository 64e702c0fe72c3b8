package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.table.DeadlineIndex;
import io.usher.core.state.table.PagedTable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of live sessions with its indexes by user, by resource and by deadline. */
final class Sessions {

    private final PagedTable<LogPosition, Session> byId = new PagedTable<>(Session::created);
    private NameForm names = NameForm.TO_THE_LETTER;
    private SessionsByUser byUser = new SessionsByUser(names);
    // Looked up by key alone: the order of the keys is never visible.
    private final Map<ResourceId, ResourceUse> byResource = new LinkedHashMap<>();
    // Times at which the leases of PENDING sessions end. The positions that name them are in memory with them; their
    // ids are not.
    private final DeadlineIndex<LogTime, LogPosition> deadlines = new DeadlineIndex<>();
    // When the next reservation of an unused ticket ends, for the sessions that have one.
    private final DeadlineIndex<LogTime, LogPosition> reservations = new DeadlineIndex<>();
    private final Hosts hosts;

    /**
     * Begins without sessions.
     *
     * @param hosts keeps the sessions of each host
     */
    Sessions(Hosts hosts) {
        this.hosts = hosts;
    }

    Optional<Session> find(SessionId id) {
        return byId.find(id.created());
    }

    Collection<Session> all() {
        return byId.all();
    }

    /** The session that was created last. */
    Optional<Session> newest() {
        return byId.last();
    }

    List<Session> after(Optional<SessionId> id, int limit) {
        return id.isPresent()
                ? byId.after(id.get().created(), limit)
                : byId.all().stream().limit(limit).toList();
    }

    List<Session> of(UserName user) {
        return byUser.of(user);
    }

    int usersOf(ResourceId resource) {
        ResourceUse use = byResource.get(resource);
        return use == null ? 0 : use.users();
    }

    Collection<Session> of(ResourceId resource) {
        ResourceUse use = byResource.get(resource);
        return use == null ? List.of() : use.sessions();
    }

    List<Session> on(HostId host) {
        return hosts.seats(host).map(HostSeats::sessions).orElse(List.of());
    }

    SeatCount seats(HostId host) {
        return hosts.seats(host).map(HostSeats::count).orElse(SeatCount.NONE);
    }

    Optional<LogTime> nextDeadline() {
        return Stream.concat(deadlines.next().stream(), reservations.next().stream())
                .min(LogTime::compareTo);
    }

    List<Session> due(LogTime time, int limit) {
        return due(deadlines, time, limit);
    }

    List<Session> dueReservations(LogTime time, int limit) {
        return due(reservations, time, limit);
    }

    private List<Session> due(DeadlineIndex<LogTime, LogPosition> index, LogTime time, int limit) {
        return index.due(time, limit).stream()
                .map(created -> byId.find(created).orElseThrow())
                .toList();
    }

    /** The rule for equal names has changed. At most sites no user is affected, and nothing is re-indexed. */
    void name(NameForm changed) {
        if (changed.equals(names)) {
            return;
        }
        boolean isAnyConcerned = byId.all().stream()
                .map(Session::user)
                .anyMatch(user -> !names.user(user).equals(changed.user(user)));
        names = changed;
        byUser.name(names);
        if (isAnyConcerned) {
            byUser = new SessionsByUser(names);
            byResource.clear();
            byId.all().forEach(this::index);
        }
    }

    /**
     * Adds or updates a live session.
     *
     * @return whether it is new
     */
    boolean put(Session session) {
        Optional<Session> before = byId.put(session);
        before.ifPresent(former -> requireLegalMove(former, session));
        if (before.isPresent() && before.get().resources().equals(session.resources())) {
            byUser.replace(session);
            session.resources().forEach(resource -> use(resource).replace(session));
        } else {
            before.ifPresent(this::unindex);
            index(session);
        }
        before.ifPresent(this::leave);
        enter(session);
        return before.isEmpty();
    }

    /**
     * Adds a session from an image. An image from a file shares no objects: the session shares them again with its host
     * and the session before it, or a broker would need far more memory after a restart.
     */
    void restore(Session session) {
        put(session.sharing(seatsOf(session).host(), byId.last()));
    }

    /** Removes a session that has ended. */
    void remove(Session ended) {
        Session before = byId.remove(ended.created())
                .orElseThrow(() -> new Fault("session " + ended.id() + " ended and was not live"));
        requireLegalMove(before, ended);
        unindex(before);
        leave(before);
    }

    private void index(Session session) {
        List<Session> others = byUser.of(session.user());
        session.resources().forEach(resource -> use(resource).add(session, others));
        byUser.add(session);
    }

    private void unindex(Session session) {
        byUser.remove(session);
        List<Session> others = byUser.of(session.user());
        for (ResourceId resource : session.resources()) {
            ResourceUse use = use(resource);
            use.remove(session, others);
            if (use.users() == 0) {
                byResource.remove(resource);
            }
        }
    }

    private ResourceUse use(ResourceId resource) {
        return byResource.computeIfAbsent(resource, ResourceUse::new);
    }

    /** Adds the session to its host, and its deadline if it has one. */
    private void enter(Session session) {
        seatsOf(session).add(session);
        session.launches()
                .flatMap(TrackedLaunches::nextRelease)
                .ifPresent(time -> reservations.add(time, session.created()));
        if (session.state() == SessionState.PENDING) {
            deadlines.add(session.leaseEnds(), session.created());
        }
    }

    private void leave(Session session) {
        seatsOf(session).remove(session);
        session.launches()
                .flatMap(TrackedLaunches::nextRelease)
                .ifPresent(time -> reservations.remove(time, session.created()));
        if (session.state() == SessionState.PENDING) {
            deadlines.remove(session.leaseEnds(), session.created());
        }
    }

    private HostSeats seatsOf(Session session) {
        return hosts.seats(session.host())
                .orElseThrow(() -> new Fault("session " + session.id() + " is on an unknown host " + session.host()));
    }

    private static void requireLegalMove(Session before, Session after) {
        boolean stays = before.user().equals(after.user()) && before.host().equals(after.host());
        if (!stays || !before.state().mayBecome(after.state())) {
            throw new Fault("session " + after.id() + " must not move from " + before.state() + " of " + before.user()
                    + " on " + before.host() + " to " + after.state() + " of " + after.user() + " on " + after.host());
        }
    }
}
