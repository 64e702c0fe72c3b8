package io.usher.core.decide.assignment;

import io.usher.core.command.AdmitNext;
import io.usher.core.command.Answer.Done;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.Answer.QueueMoved;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.LeaveQueue;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.QueueEntryChanged;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Rules of the queue, except for entering it. */
public final class QueueDecider {

    public static final CommandTable<QueueDecider> COMMANDS = CommandTable.of(QueueDecider::new)
            .on(AdmitNext.class, QueueDecider::admit)
            .on(ExpireQueue.class, QueueDecider::expire)
            .on(KeepWaiting.class, QueueDecider::keep)
            .on(LeaveQueue.class, QueueDecider::leave);

    private final BrokerView view;
    private final CommandContext context;

    public QueueDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** The request of the first waiting user is decided again, as if it came now. */
    private Ruling admit(AdmitNext command) {
        if (view.pool(command.pool()).isEmpty()) {
            return moved(List.of());
        }
        Optional<QueueEntry> next = QueueOrder.returning(view, command.pool(), context.now())
                .findFirst()
                .or(() -> QueueOrder.next(view, command.pool()));
        if (next.isEmpty()) {
            return moved(List.of());
        }
        QueueEntry entry = next.get();
        if (!entry.times().deadline().isAfter(context.now())) {
            return ended(List.of(timedOut(entry)));
        }
        Ruling ruling = new AssignmentDecider(view, context.inAnswerTo(entry.request()))
                .assign(AssignSession.of(entry.sessionRequest()));
        List<Event> events = new ArrayList<>(ruling.events());
        if (!(ruling.reply() instanceof Granted)) {
            events.addAll(QueueExit.of(view, List.of(new QueueLeft(entry, context.now(), ruling.reply()))));
        }
        return new Ruling(new QueueMoved(1), events);
    }

    private Ruling leave(LeaveQueue command) {
        Optional<QueueEntry> entry = view.queueEntry(command.id());
        return entry.map(found -> List.of(left(found, RefusalReason.WAIT_CANCELLED)))
                .map(left -> new Ruling(new Done(), QueueExit.of(view, left)))
                .orElseGet(() -> Ruling.refuse(RefusalReason.NOT_WAITING, "entry", command.id()));
    }

    private Ruling keep(KeepWaiting command) {
        List<Event> events = new ArrayList<>();
        for (QueueEntryId id : new TreeSet<>(command.ids())) {
            view.queueEntry(id)
                    .map(entry -> new QueueEntryChanged(entry.renewed(context.now())))
                    .ifPresent(events::add);
        }
        return moved(events);
    }

    private Ruling expire(ExpireQueue command) {
        List<QueueLeft> due = new ArrayList<>();
        for (QueueEntry entry : view.dueQueueEntries(context.now(), command.limit())) {
            boolean waitedEnough = !entry.times().deadline().isAfter(context.now());
            due.add(waitedEnough ? timedOut(entry) : left(entry, RefusalReason.CLIENT_GONE));
        }
        return ended(due);
    }

    private QueueLeft timedOut(QueueEntry entry) {
        return left(entry, RefusalReason.WAIT_TIMED_OUT);
    }

    private QueueLeft left(QueueEntry entry, RefusalReason reason) {
        return new QueueLeft(
                entry, context.now(), Refusal.of(reason, "entry", entry.id(), "resource", entry.resource()));
    }

    private Ruling ended(List<QueueLeft> places) {
        return new Ruling(new QueueMoved(places.size()), QueueExit.of(view, places));
    }

    private static Ruling moved(List<Event> events) {
        return new Ruling(new QueueMoved(events.size()), events);
    }
}
