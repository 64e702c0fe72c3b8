package io.usher.node.feed;

import io.usher.core.event.Event;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.session.Session;
import java.util.AbstractList;
import java.util.List;

/**
 * The events of one revision in a compact form, for as long as the feed keeps them. Most are changes of sessions. The
 * session is in memory anyway, so it is kept without its event, which is created anew for each reader: the garbage
 * collector has fewer objects to move during its pauses.
 */
final class KeptEvents extends AbstractList<Event> {

    // A session, or an event of another kind.
    private final Object[] subjects;
    // The change of the session at the same index; null for other events.
    private final SessionChange[] changes;

    KeptEvents(List<Event> events) {
        subjects = new Object[events.size()];
        changes = new SessionChange[events.size()];
        for (int i = 0; i < subjects.length; i++) {
            if (events.get(i) instanceof SessionChanged changed) {
                subjects[i] = changed.session();
                changes[i] = changed.change();
            } else {
                subjects[i] = events.get(i);
            }
        }
    }

    @Override
    public int size() {
        return subjects.length;
    }

    @Override
    public Event get(int place) {
        return subjects[place] instanceof Session session
                ? new SessionChanged(session, changes[place])
                : (Event) subjects[place];
    }
}
