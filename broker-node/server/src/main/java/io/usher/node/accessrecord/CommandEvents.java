package io.usher.node.accessrecord;

import io.usher.core.Outcome;
import io.usher.core.model.LogPosition;
import io.usher.node.accessrecord.AccessEvent.What;
import io.usher.node.accessrecord.AccessEvent.Who;
import java.util.List;
import java.util.Locale;

/** Numbers the access events of one command. */
final class CommandEvents {
    private final Outcome outcome;
    private final List<AccessEvent> into;
    private int added;

    CommandEvents(Outcome outcome, List<AccessEvent> into) {
        this.outcome = outcome;
        this.into = into;
    }

    void add(AccessKind kind, Who who, What what, String detail) {
        add(kind, who, what, detail, 1);
    }

    void add(AccessKind kind, Who who, What what, String detail, int count) {
        LogPosition command = outcome.position();
        EventPosition position = new EventPosition(command.index(), command.ordinal(), added++);
        into.add(new AccessEvent(position, outcome.time().epochMillis(), kind, who, what, detail, count));
    }

    /** A constant as a detail: {@code no-seat}. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
