package io.usher.core.decide;

import io.usher.core.command.Answer.SessionAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.DisconnectSession;
import io.usher.core.command.EndSession;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.state.BrokerView;
import java.util.Optional;

/** Rules of actions on existing sessions. */
final class SessionDecider {

    static final CommandTable<SessionDecider> COMMANDS = CommandTable.of(SessionDecider::new)
            .on(DisconnectSession.class, SessionDecider::disconnect)
            .on(EndSession.class, SessionDecider::end)
            .on(RecordLogon.class, (decider, command) -> decider.record(command.session()))
            .on(RecordShadow.class, (decider, command) -> decider.record(command.session()));

    private final BrokerView view;
    private final CommandContext context;

    SessionDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling disconnect(DisconnectSession command) {
        Optional<Session> session = live(command.id());
        if (session.isEmpty()) {
            return notFound(command.id());
        }
        return ActionDecider.isPossible(session.get(), ActionKind.DISCONNECT)
                ? order(session.get(), ActionKind.DISCONNECT)
                : illegal(session.get());
    }

    /**
     * A host that is up ends the session itself, and its next inventory confirms that; so the user keeps exactly one
     * session even during an arrival. A lost host has no lease: the session can be given up at once.
     */
    private Ruling end(EndSession command) {
        Optional<Session> session = live(command.id());
        if (session.isEmpty()) {
            return notFound(command.id());
        }
        return session.get().isLoggingOff() && session.get().state() != SessionState.LOST
                ? Ruling.answer(new SessionAnswer(session.get()))
                : order(session.get(), ActionKind.LOG_OFF);
    }

    private Ruling record(SessionId session) {
        return live(session).isPresent() ? Ruling.done() : notFound(session);
    }

    static Ruling illegal(Session session) {
        return Ruling.refuse(
                RefusalReason.ILLEGAL_STATE,
                "session",
                session.id(),
                "expected",
                SessionState.ACTIVE,
                "found",
                session.isLoggingOff() ? "LOGGING_OFF" : session.state());
    }

    /** Orders a host that is up to end the session, unless it was ordered before. */
    static Optional<Event> logOff(Session session, CommandContext context) {
        return end(session, ActionKind.LOG_OFF, context);
    }

    /** As above, for a given kind of end; a forced end replaces an earlier order without force. */
    static Optional<Event> end(Session session, ActionKind kind, CommandContext context) {
        return end(session, new SessionAction(kind, context.position()), context);
    }

    /**
     * As above, under a name of its own: a host that cannot execute the order reports that name, and the order is
     * withdrawn.
     */
    static Optional<Event> end(Session session, SessionAction order, CommandContext context) {
        if (session.state() == SessionState.LOST || !ActionDecider.isPossible(session, order.kind())) {
            return Optional.empty();
        }
        SessionStatus status = session.status().withAction(order);
        return Optional.of(
                new SessionChanged(session.with(status, context.position()), SessionChange.ACTION_REQUESTED));
    }

    private Ruling order(Session session, ActionKind kind) {
        ActionDecider actions = new ActionDecider(view, context);
        if (!actions.hasRoom(session.host())) {
            return ActionDecider.full();
        }
        Session ordered = actions.orderOne(session, ActionOrder.of(kind));
        return new Ruling(new SessionAnswer(ordered), actions.events());
    }

    private Optional<Session> live(SessionId id) {
        return view.session(id).filter(session -> session.state() != SessionState.ENDED);
    }

    static Ruling notFound(SessionId id) {
        return Ruling.refuse(RefusalReason.SESSION_NOT_FOUND, "session", id);
    }
}
