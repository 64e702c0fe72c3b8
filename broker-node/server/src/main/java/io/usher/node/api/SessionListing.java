package io.usher.node.api;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.watch.SessionFilter;
import io.usher.proto.v1.ListSessionsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists sessions page by page.
 *
 * @param userContains in lower case, as the names of users are
 */
record SessionListing(SessionFilter filter, String userContains) {

    /**
     * Sessions that one page reads: a filter that matches few of a million must not hold the read lock for long. The
     * page is then short, and its token continues from there.
     */
    static final int MAX_LOOKED_AT = 10_000;

    static SessionListing of(ListSessionsRequest request) {
        if (request.getState() == io.usher.proto.v1.Session.State.STATE_ENDED) {
            throw InvalidFieldsException.of(
                    "state",
                    "must be a state of live sessions; use GetSession for a recently ended session, or WatchSessions"
                            + " to see sessions end");
        }
        return new SessionListing(SessionFilter.of(request), NameForm.lowerCase(request.getUserContains()));
    }

    static Page page(ListSessionsRequest request) {
        return Page.of(
                request.getPageSize(),
                request.getPageToken(),
                "ListSessions",
                request.getUser(),
                request.getHost(),
                request.getPool(),
                request.getResource(),
                request.getState().name(),
                request.getClient() + request.getUserContains());
    }

    Listing<Session> query(BrokerView view, Page page) {
        Optional<SessionId> after = page.after().map(SessionId::parse);
        List<Session> lookedAt = candidates(view, after);
        List<Session> objects = new ArrayList<>();
        for (Session session : lookedAt) {
            if (objects.size() == page.size()) {
                return new Listing<>(objects, key(objects.get(objects.size() - 1)));
            }
            if (filter.letsThrough(session, view.names())
                    && session.user().value().contains(userContains)) {
                objects.add(session);
            }
        }
        return lookedAt.size() < MAX_LOOKED_AT
                ? new Listing<>(objects, Optional.empty())
                : new Listing<>(objects, key(lookedAt.get(lookedAt.size() - 1)));
    }

    private List<Session> candidates(BrokerView view, Optional<SessionId> after) {
        if (filter.user().isEmpty() && filter.host().isEmpty()) {
            return view.sessionsAfter(after, MAX_LOOKED_AT);
        }
        List<Session> found = filter.user()
                .map(view::sessionsOf)
                .orElseGet(() -> view.sessionsOn(filter.host().orElseThrow()));
        return found.stream()
                .filter(session ->
                        after.map(id -> session.id().compareTo(id) > 0).orElse(true))
                .limit(MAX_LOOKED_AT)
                .toList();
    }

    private static Optional<String> key(Session session) {
        return Optional.of(session.id().toString());
    }
}
