package io.usher.core.decide.common;

import io.usher.core.command.Answer;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.model.audit.AuditEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * The decision on a command: the reply and the events to write. A refusal writes nothing but the decision that explains
 * it.
 *
 * @param audit an entry for each of several commands that are executed together; empty for a single command
 */
public record Ruling(Reply reply, List<Event> events, List<AuditEntry> audit) {

    public Ruling {
        events = List.copyOf(events);
        audit = List.copyOf(audit);
    }

    /** The decision on a single command. */
    public Ruling(Reply reply, List<Event> events) {
        this(reply, events, List.of());
    }

    public static Ruling answer(Answer answer, Event... events) {
        return new Ruling(answer, List.of(events));
    }

    /** The same with one more event. */
    public Ruling with(Event event) {
        List<Event> all = new ArrayList<>(events);
        all.add(event);
        return new Ruling(reply, all, audit);
    }

    public static Ruling done(Event... events) {
        return answer(new Answer.Done(), events);
    }

    public static Ruling refuse(RefusalReason reason, Object... keysAndValues) {
        return new Ruling(Refusal.of(reason, keysAndValues), List.of());
    }
}
