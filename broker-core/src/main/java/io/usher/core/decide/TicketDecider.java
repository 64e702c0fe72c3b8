package io.usher.core.decide;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.OpenTicket;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of arrivals with a ticket. */
final class TicketDecider {

    static final CommandTable<TicketDecider> COMMANDS =
            CommandTable.of(TicketDecider::new).on(RedeemTicket.class, TicketDecider::redeem);

    private final BrokerView view;
    private final CommandContext context;

    TicketDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling redeem(RedeemTicket command) {
        Optional<Refusal> badHost = refuseSpeaker(view, command.host(), command.incarnation());
        if (badHost.isPresent()) {
            return new Ruling(badHost.get(), List.of());
        }
        Optional<Session> session =
                view.session(command.session()).filter(found -> found.state() != SessionState.ENDED);
        if (session.isEmpty()) {
            return Ruling.refuse(RefusalReason.SESSION_NOT_FOUND, "session", command.session());
        }
        return refuseTicket(command, session.get())
                .map(refusal -> new Ruling(refusal, List.of()))
                .orElseGet(() -> arrive(command, session.get()));
    }

    /** Refuses a message from an agent that is not the host's current one. */
    static Optional<Refusal> refuseSpeaker(BrokerView view, HostId id, HostIncarnation incarnation) {
        Optional<Host> host = view.host(id);
        if (host.isEmpty()) {
            return Optional.of(Refusal.of(RefusalReason.HOST_NOT_FOUND, "host", id));
        }
        if (!host.get().incarnation().equals(incarnation)) {
            return Optional.of(Refusal.of(
                    RefusalReason.STALE_INCARNATION,
                    "host",
                    id,
                    "expected",
                    host.get().incarnation(),
                    "found",
                    incarnation));
        }
        if (!host.get().isUp()) {
            return Optional.of(Refusal.of(RefusalReason.HOST_IS_LOST, "host", id));
        }
        return Optional.empty();
    }

    private Optional<Refusal> refuseTicket(RedeemTicket command, Session session) {
        Grant grant = session.grant();
        boolean elsewhere =
                !session.host().equals(command.host()) || !grant.incarnation().equals(command.incarnation());
        if (elsewhere) {
            return Optional.of(Refusal.of(
                    RefusalReason.TICKET_FOR_OTHER_HOST,
                    "expected",
                    session.host() + " in life " + grant.incarnation(),
                    "found",
                    command.host() + " in life " + command.incarnation()));
        }
        Optional<OpenTicket> earlier = grant.earlier(command.fence());
        if (earlier.isEmpty() && !grant.fence().equals(command.fence())) {
            return Optional.of(
                    Refusal.of(RefusalReason.STALE_FENCE, "expected", grant.fence(), "found", command.fence()));
        }
        if (earlier.isEmpty() && grant.redeemed()) {
            return Optional.of(Refusal.of(RefusalReason.TICKET_USED, "ticket", command.fence()));
        }
        LogTime expires = earlier.map(OpenTicket::expires).orElse(grant.expires());
        return command.admitted() ? Optional.empty() : refuseEntry(command, session, expires);
    }

    /** Refusals that apply only if the host has not admitted the user yet. */
    private Optional<Refusal> refuseEntry(RedeemTicket command, Session session, LogTime expires) {
        if (context.now().isAfter(expires)) {
            return Optional.of(Refusal.of(RefusalReason.TICKET_EXPIRED, "ticket", command.fence()));
        }
        boolean isReturn =
                launchOf(command, session).filter(launch -> !launch.opens()).isPresent();
        if (isReturn && session.state() == SessionState.PENDING) {
            // It has ended on its host since the ticket was issued, so the arrival would start a new one.
            return Optional.of(Refusal.of(RefusalReason.SESSION_NOT_FOUND, "session", session.id()));
        }
        if (session.isLoggingOff()) {
            return Optional.of(Refusal.of(RefusalReason.SESSION_ENDING, "session", session.id()));
        }
        boolean disabled = view.host(command.host())
                .filter(host -> host.settings().logonControl() == LogonControl.DISABLED)
                .isPresent();
        return disabled
                ? Optional.of(Refusal.of(RefusalReason.HOST_DISABLED, "host", command.host()))
                : Optional.empty();
    }

    private Ruling arrive(RedeemTicket command, Session session) {
        SessionStatus status = session.status()
                .reported(SessionState.ACTIVE, context.now(), view.featureLevel())
                .confirmedAt(context.position());
        Grant grant = session.grant();
        Grant used = grant.earlier(command.fence()).map(grant::used).orElseGet(grant::used);
        Session arrived = session.with(status, context.position()).with(used, context.position());
        Optional<TicketLaunch> launch = launchOf(command, session);
        if (launch.isPresent()) {
            boolean isDesktop = HelperReports.isDesktop(view, launch.get().resource());
            arrived = arrived.with(TrackedLaunches.of(session).redeemed(launch.get(), isDesktop), context.position());
        }
        Optional<LaunchOrder> order = launch.filter(TicketLaunch::viaHelper)
                .map(found -> LaunchOrder.of(found, view.resource(found.resource())));
        List<Event> events = new ArrayList<>();
        events.add(new SessionChanged(arrived, SessionChange.REDEEMED));
        heard(view.host(command.host()).orElseThrow(), command.epoch()).ifPresent(events::add);
        return Ruling.answer(new Redeemed(session.id(), session.user(), order), events.toArray(Event[]::new));
    }

    private static Optional<TicketLaunch> launchOf(RedeemTicket command, Session session) {
        return session.launches().flatMap(launches -> launches.ticket(command.fence()));
    }

    /** A user has arrived, so the host admits users, whatever failed before. */
    private static Optional<Event> heard(Host host, long epoch) {
        Host heard = epoch > host.status().epoch() ? host.withEpoch(epoch) : host;
        if (host.status().failures().failedLogons() > 0) {
            return Optional.of(new HostChanged(heard.with(LogonFailures.NONE), HostChange.LOGONS_RECOVERED));
        }
        return heard.equals(host) ? Optional.empty() : Optional.of(new HostChanged(heard, HostChange.HEARD));
    }
}
