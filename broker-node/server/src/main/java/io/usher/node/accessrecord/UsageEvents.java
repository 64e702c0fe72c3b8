package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.CommandEvents.word;

import io.usher.core.Outcome;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.Refusal;
import io.usher.core.command.RequestActions;
import io.usher.core.event.Event;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.state.BrokerView;
import io.usher.node.accessrecord.AccessEvent.What;
import io.usher.node.accessrecord.AccessEvent.Who;
import java.util.Optional;

/**
 * Derives launches, connections and the ends of sessions from a command. Uses nothing but the log and the state, so
 * that every broker derives the same.
 *
 * @param before the state before the command
 */
record UsageEvents(BrokerView before, Command command, Outcome outcome, CommandEvents events) {

    static final String PRELAUNCH = "prelaunch";
    static final String EXISTING_SESSION = "existing-session";

    void derive() {
        if (command instanceof AssignSession asked && outcome.reply() instanceof Refusal refusal) {
            refused(asked.sessionRequest(), refusal);
        } else if (command instanceof RecordLogon logon && !(outcome.reply() instanceof Refusal)) {
            before.session(logon.session()).ifPresent(session -> loggedOn(session, logon));
        } else if (command instanceof RecordShadow shadow && !(outcome.reply() instanceof Refusal)) {
            before.session(shadow.session()).ifPresent(session -> shadowed(session, shadow));
        } else if (command instanceof RequestActions own && own.byUser() && !(outcome.reply() instanceof Refusal)) {
            own.target().session().flatMap(before::session).ifPresent(session -> endRequested(session, own));
        }
        for (Event event : outcome.events()) {
            if (event instanceof SessionChanged changed) {
                changed(changed.session(), changed.change());
            } else if (event instanceof QueueLeft left && left.outcome() instanceof Refusal refusal) {
                refused(left.entry().sessionRequest(), refusal);
            }
        }
    }

    private void refused(SessionRequest request, Refusal refusal) {
        events.add(
                AccessKind.LAUNCH_REFUSED,
                Who.of(before.names().spelled(request.user()), request.client()),
                new What(request.resource().value(), "", ""),
                word(refusal.reason()));
    }

    private void loggedOn(Session session, RecordLogon logon) {
        Optional<ResourceId> resource = before.decision(session.assignment().fence())
                .map(Decision::resource)
                .or(session::resource);
        events.add(
                AccessKind.LOGON,
                new Who(session.user().value(), session.client().address(), "", logon.portal()),
                what(session, resource),
                logon.oneTimePassword() ? "one-time-password" : "password");
    }

    private void endRequested(Session session, RequestActions request) {
        events.add(
                AccessKind.END_REQUESTED,
                Who.of(session.user().value(), ""),
                what(session, session.resource()),
                word(request.order().kind()));
    }

    private void shadowed(Session session, RecordShadow shadow) {
        events.add(
                AccessKind.SHADOW,
                new Who(session.user().value(), "", shadow.viewer(), ""),
                what(session, session.resource()),
                (shadow.control() ? "control-" : "view-") + word(shadow.outcome()));
    }

    private void changed(Session session, SessionChange change) {
        switch (change) {
            case GRANTED -> launched(session, session.isPrelaunched() ? PRELAUNCH : "new-session");
            case REGRANTED -> launched(session, EXISTING_SESSION);
            case REDEEMED -> add(AccessKind.CONNECT, session, ticketResource(session), "ticket");
            case OBSERVED, ADOPTED, LOST -> observed(session);
            case ENDED -> ended(session);
            case ACTION_REQUESTED, ACTION_WITHDRAWN, RELEASED -> {}
        }
    }

    /** A session names only its first resource; the decision has the one that was asked for. */
    private void launched(Session session, String detail) {
        LogPosition assignment = session.assignment().fence();
        for (Event event : outcome.events()) {
            if (event instanceof DecisionRecorded recorded
                    && recorded.decision().position().equals(assignment)) {
                add(AccessKind.LAUNCH, session, Optional.of(recorded.decision().resource()), detail);
                return;
            }
        }
        add(AccessKind.LAUNCH, session, session.resource(), detail);
    }

    private Optional<ResourceId> ticketResource(Session session) {
        if (!(command instanceof RedeemTicket redeemed)) {
            return session.resource();
        }
        return before.session(session.id())
                .flatMap(Session::launches)
                .flatMap(launches -> launches.ticket(redeemed.fence()))
                .map(TicketLaunch::resource)
                .or(() -> before.decision(redeemed.fence().position()).map(Decision::resource))
                .or(session::resource);
    }

    private void observed(Session session) {
        Optional<SessionState> former = before.session(session.id()).map(Session::state);
        boolean hadClient = former.filter(SessionState::hasClient).isPresent();
        if (hadClient && !session.state().hasClient()) {
            String detail = session.state() == SessionState.LOST ? "host-lost" : "";
            add(AccessKind.DISCONNECT, session, session.resource(), detail);
        } else if (!hadClient && session.state().hasClient()) {
            connectedUnannounced(session, former);
        }
    }

    private void connectedUnannounced(Session session, Optional<SessionState> former) {
        if (former.equals(Optional.of(SessionState.LOST))) {
            add(AccessKind.CONNECT, session, session.resource(), "host-back");
        } else if (!session.assignment().redeemed()) {
            add(AccessKind.CONNECT, session, session.resource(), "seen-by-host");
        } else {
            // No launch is open, so the client of the last one says nothing about this connection.
            Who who = Who.of(session.user().value(), "");
            events.add(AccessKind.CONNECT, who, what(session, session.resource()), "without-ticket");
        }
    }

    private void ended(Session session) {
        boolean wasLive = before.session(session.id())
                .filter(former -> former.state() != SessionState.ENDED)
                .isPresent();
        if (wasLive) {
            String reason =
                    session.status().endReason().map(CommandEvents::word).orElse("");
            add(AccessKind.SESSION_END, session, session.resource(), reason);
        }
    }

    private void add(AccessKind kind, Session session, Optional<ResourceId> resource, String detail) {
        events.add(kind, Who.of(session.user(), session.client()), what(session, resource), detail);
    }

    static What what(Session session, Optional<ResourceId> resource) {
        return new What(
                resource.map(ResourceId::value).orElse(""),
                session.host().value(),
                session.id().toString());
    }
}
