package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.command.ReportInventory;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.Seat;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionParts;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.SessionSubject;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/** Applies an inventory to single sessions. Adds events only where something changed. */
final class InventoryChanges {

    private final CommandContext context;
    private final Host host;
    private final NameForm names;
    private final FeatureLevel level;
    private final HelperReports reports;

    InventoryChanges(BrokerView view, CommandContext context, Host host) {
        this.context = context;
        this.host = host;
        this.names = view.names();
        this.level = view.featureLevel();
        this.reports = new HelperReports(view, context, host);
    }

    /** The host reports the session. A session that has ended must be ended there too. */
    Session observed(Session session, InventoryEntry entry, LogPosition ordersDone, List<Event> events) {
        if (session.state() == SessionState.ENDED) {
            SessionAction logOff =
                    session.status().action().orElse(new SessionAction(ActionKind.LOG_OFF, context.position()));
            SessionStatus status = session.status().withAction(logOff).withHostKey(entry.key());
            return changed(session, status, SessionChange.ACTION_REQUESTED, events);
        }
        SessionState seen = entry.state().state();
        SessionStatus status = session.status()
                .reported(seen, context.now(), level)
                .unusedSince(unusedSince(session.status(), entry))
                .confirmedAt(context.position())
                .withHostKey(entry.key());
        boolean disconnectDone = status.action()
                .filter(action -> action.kind() == ActionKind.DISCONNECT)
                .filter(action -> seen == SessionState.DISCONNECTED || isDone(action, ordersDone))
                .isPresent();
        Session reported = reports.apply(session, entry);
        SessionStatus next = disconnectDone ? status.withoutAction() : status;
        return reported.launches().equals(session.launches())
                ? changed(session, next, SessionChange.OBSERVED, events)
                : write(reported, next, SessionChange.OBSERVED, events);
    }

    /** The session runs without an assignment: it takes a seat, regardless of limits. */
    Session adopted(LogPosition position, InventoryEntry entry, List<Event> events) {
        SessionStatus before = SessionStatus.pending(context.now());
        SessionStatus status = before.in(entry.state().state(), context.now())
                .unusedSince(unusedSince(before, entry))
                .withHostKey(entry.key())
                .confirmedAt(context.position());
        // No ticket was issued, so the fence need not be unique; but it must be below that of the next assignment,
        // which may come in the same entry and so below the derived position.
        Grant grant = new Grant(
                new Fence(context.position()),
                host.incarnation(),
                context.now(),
                context.now(),
                true,
                Optional.empty());
        Session found = new Session(new SessionParts(
                new SessionId(position),
                new SessionSubject(names.spelled(entry.user()), Optional.empty(), ClientInfo.UNKNOWN),
                new Seat(host.pool(), host.id()),
                grant,
                status,
                context.position()));
        Session session = reports.apply(found, entry);
        events.add(new SessionChanged(session, SessionChange.ADOPTED));
        return session;
    }

    /**
     * The host does not report the session. Present in the result while the host still has something to do about it.
     */
    Optional<Session> missing(Session session, ReportInventory inventory, List<Event> events) {
        LogPosition ordersDone = inventory.ordersDone();
        SessionStatus status = session.status();
        if (session.state() == SessionState.ENDED) {
            changed(session, status.withoutAction(), SessionChange.OBSERVED, events);
            return Optional.empty();
        }
        if (session.state() == SessionState.PENDING) {
            boolean ticketVoid =
                    status.action().filter(action -> isDone(action, ordersDone)).isPresent();
            if (!ticketVoid) {
                return Optional.of(session);
            }
            changed(session, status.ended(EndReason.ENDED_ON_REQUEST, context.now()), SessionChange.ENDED, events);
            return Optional.empty();
        }
        if (ticketIsOut(session, ordersDone)) {
            Session empty = session.launches()
                    .map(launches ->
                            session.with(launches.restarted(session.grant().fence()), context.position()))
                    .orElse(session);
            return Optional.of(changed(empty, status.awaited(context.now()), SessionChange.OBSERVED, events));
        }
        changed(session, status.ended(whyGone(session, inventory), context.now()), SessionChange.ENDED, events);
        return Optional.empty();
    }

    /** To the session's helper, a reset looks like a crash. */
    private static EndReason whyGone(Session session, ReportInventory inventory) {
        boolean hasCrashed = inventory
                .health()
                .filter(health -> health.crashed().contains(session.id()))
                .isPresent();
        return hasCrashed && !session.isLoggingOff() ? EndReason.CRASHED : EndReason.GONE_FROM_HOST;
    }

    /**
     * Whether the host may admit a user with a ticket of the session that it has not reported yet. If the session were
     * given up, the user could get another one elsewhere meanwhile ({@code GrantKeepsSession} in {@code src/tla}).
     */
    private boolean ticketIsOut(Session session, LogPosition ordersDone) {
        Grant grant = session.grant();
        boolean ticketVoid =
                session.isLoggingOff() && isDone(session.status().action().get(), ordersDone);
        return !ticketVoid
                && !grant.redeemed()
                && grant.incarnation().equals(host.incarnation())
                && grant.leaseEnds().isAfter(context.now());
    }

    private Optional<LogTime> unusedSince(SessionStatus before, InventoryEntry entry) {
        return entry.unused() ? Optional.of(before.unusedSince().orElse(context.now())) : Optional.empty();
    }

    private static boolean isDone(SessionAction action, LogPosition ordersDone) {
        return action.requested().compareTo(ordersDone) <= 0;
    }

    private Session changed(Session session, SessionStatus status, SessionChange change, List<Event> events) {
        return status.equals(session.status()) ? session : write(session, status, change, events);
    }

    private Session write(Session session, SessionStatus status, SessionChange change, List<Event> events) {
        Session after = session.with(status, context.position());
        events.add(new SessionChanged(after, change));
        return after;
    }
}
