package io.usher.node.api.watch;

import io.usher.core.event.Event;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A watch of sessions. A change is sent when the session, as it is afterwards, passes the filter. */
public record SessionWatch(SessionFilter filter, Supplier<NameForm> names)
        implements Watch<Session, SessionEvent, WatchSessionsResponse> {

    public static SessionWatch of(WatchSessionsRequest request, Supplier<NameForm> names) {
        return new SessionWatch(SessionFilter.of(request), names);
    }

    @Override
    public List<Session> present(BrokerView view) {
        Collection<Session> found = filter.user()
                .<Collection<Session>>map(view::sessionsOf)
                .or(() -> filter.host().map(view::sessionsOn))
                .orElseGet(view::sessions);
        return new ArrayList<>(found);
    }

    @Override
    public boolean isAbout(Session session) {
        return filter.follows(session, names.get());
    }

    @Override
    public Object selection() {
        return filter;
    }

    @Override
    public SessionEvent present(Session session) {
        return SessionMapping.present(session);
    }

    @Override
    public Optional<SessionEvent> change(Event event) {
        return event instanceof SessionChanged changed && isAbout(changed.session())
                ? Optional.of(SessionMapping.changed(changed))
                : Optional.empty();
    }

    @Override
    public WatchSessionsResponse message(ResponseHeader header, List<SessionEvent> changes, boolean initial) {
        return WatchSessionsResponse.newBuilder()
                .setHeader(header)
                .addAllEvents(changes)
                .setInitial(initial)
                .build();
    }
}
