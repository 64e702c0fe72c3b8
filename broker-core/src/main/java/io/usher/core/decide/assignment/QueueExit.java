package io.usher.core.decide.assignment;

import io.usher.core.event.Event;
import io.usher.core.event.Event.QueueEntryChanged;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rules for leaving the queue without a session: the other places of the same user move up, as if the ended place had
 * never existed. A user who got a session has had a turn, and their other places stay where they are.
 */
public final class QueueExit {

    private QueueExit() {}

    /**
     * The resulting events.
     *
     * @param refused every place that the command ends
     * @return these, and then the places that move up; none does at feature level 1
     */
    public static List<Event> of(BrokerView view, List<QueueLeft> refused) {
        List<Event> events = new ArrayList<>(refused);
        if (!view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return events;
        }
        Comparator<UserName> byName = Comparator.comparing(user -> view.names().user(user));
        SortedMap<UserName, SortedSet<QueueEntryId>> ended = new TreeMap<>(byName);
        for (QueueLeft left : refused) {
            ended.computeIfAbsent(left.entry().user(), user -> new TreeSet<>())
                    .add(left.entry().id());
        }
        ended.forEach((user, ids) -> {
            for (QueueEntry entry : view.queueEntriesOf(user)) {
                int before = ids.headSet(entry.id()).size();
                if (before > 0 && !ids.contains(entry.id())) {
                    events.add(new QueueEntryChanged(entry.movedUp(before)));
                }
            }
        });
        return events;
    }
}
