package io.usher.core.decide.assignment;

import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionSubject;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.List;
import java.util.Optional;

/** Assigns a user's existing session again, and records the opened resource. */
final class Reconnect {

    private final BrokerView view;
    private final CommandContext context;
    private final AssignmentAnswer answer;
    private final NewGrant grants;

    Reconnect(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
        answer = new AssignmentAnswer(view, context);
        grants = new NewGrant(view, context);
    }

    /** Assigns the session that the request names, or none. */
    Ruling returnTo(AssignSession command, ReturnTarget target, Resource resource, Access access) {
        Optional<Session> found = view.sessionsOf(command.user()).stream()
                .filter(session -> session.id().equals(target.session()))
                .filter(session ->
                        resource.settings().pools().contains(session.seat().pool()))
                // Before the first arrival there is nothing on the host to return to.
                .filter(session -> session.status().confirmed().isPresent())
                .filter(session -> target.reconnect() || session.runsOrStarts(resource.id()))
                .findFirst();
        if (found.isEmpty()) {
            return Ruling.refuse(RefusalReason.SESSION_NOT_FOUND, "session", target.session());
        }
        Host host = view.host(found.get().host()).orElseThrow();
        return host.isUp()
                ? enter(command, found.get(), resource, access)
                : Ruling.refuse(RefusalReason.HOST_IS_LOST, "host", host.id());
    }

    Ruling enter(AssignSession command, Session session, Resource resource, Access access) {
        Host host = view.host(session.host()).orElseThrow();
        if (session.isLoggingOff()) {
            return Ruling.refuse(RefusalReason.SESSION_ENDING, "session", session.id(), "host", host.id());
        }
        if (host.settings().logonControl() == LogonControl.DISABLED) {
            return Ruling.refuse(RefusalReason.HOST_DISABLED, "session", session.id(), "host", host.id());
        }
        // Only a session that began without a broker can be there.
        if (host.power().filter(HostPower::mayGoOff).isPresent()) {
            return Ruling.refuse(RefusalReason.HOST_POWER_BUSY, "host", host.id());
        }
        if (isTicketNeeded(command, session)) {
            return Ruling.refuse(RefusalReason.USER_ON_THE_WAY, "session", session.id());
        }
        return isOpening(command, session)
                ? open(command, session, resource, access)
                : regrant(command, session, resource, List.of(), access);
    }

    private boolean isOpening(AssignSession command, Session session) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && command.returnTo().isEmpty()
                && !session.hasOpened(command.resource());
    }

    /**
     * Whether a prelaunch would invalidate a ticket that its user requested. The two cannot share a ticket, which
     * admits only the first arrival. At feature level 1 the ticket becomes void.
     */
    private boolean isTicketNeeded(AssignSession command, Session session) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && QueueAdmission.isAhead(view, command)
                && !session.isPrelaunched()
                && session.grant().isOut(context.now());
    }

    /** A resource that a user opens in an existing session has its own limit, and counts from then on. */
    private Ruling open(AssignSession command, Session session, Resource resource, Access access) {
        if (session.furtherResources().size() >= Limits.FURTHER_RESOURCES) {
            return Ruling.refuse(
                    RefusalReason.TOO_MANY,
                    "kind",
                    "further resources in a session",
                    "bound",
                    Limits.FURTHER_RESOURCES);
        }
        List<LimitFinding> reached = new UsageLimits(view, command.user(), resource)
                .ofResource().stream().toList();
        if (reached.stream().anyMatch(finding -> finding.policy().refuses())) {
            return answer.overLimit(command, reached, reached.get(0), access);
        }
        return regrant(command, session, resource, reached, access);
    }

    private Ruling regrant(
            AssignSession command, Session session, Resource resource, List<LimitFinding> reached, Access access) {
        Host host = view.host(session.host()).orElseThrow();
        // A request takes over a prelaunched session; another prelaunch prolongs it.
        boolean isAhead = QueueAdmission.isAhead(view, command) && session.isPrelaunched();
        Grant latest = isAhead ? grants.held(host) : grants.of(host);
        // Before level 3 a new ticket made the earlier ones void.
        Grant grant = view.featureLevel().covers(FeatureLevel.SEVERAL_TICKETS)
                ? latest.after(session.grant(), context.now())
                : latest;
        Session granted = withTicket(command, session, host, grant);
        Decision decision =
                answer.unplaced(command, ruleOf(command, session, resource), Optional.of(host.id()), reached, access);
        return answer.grant(
                granted,
                host,
                resource,
                decision,
                List.of(new SessionChanged(granted, SessionChange.REGRANTED), new DecisionRecorded(decision)));
    }

    private Session withTicket(AssignSession command, Session session, Host host, Grant grant) {
        SessionSubject subject = session.subject().from(command.client());
        Session granted = session.with(
                        isOpening(command, session) ? subject.opening(command.resource()) : subject, context.position())
                .with(grant, context.position());
        if (!host.hasSessionHelper()
                && session.launches().isEmpty()
                && command.returnTo().isEmpty()) {
            return granted;
        }
        LaunchIntent intent = command.returnTo()
                .map(target -> target.reconnect() ? LaunchIntent.RECONNECT : LaunchIntent.RAISE)
                .orElse(LaunchIntent.OPEN);
        TicketLaunch launch = grants.launch(grant, host, intent, command.resource());
        return granted.with(TrackedLaunches.of(session).issued(launch, grant), context.position());
    }

    private DecisionRule ruleOf(AssignSession command, Session session, Resource resource) {
        if (command.returnTo().isEmpty() && new ExistingSession(view, resource).isShared(session)) {
            return DecisionRule.SHARED_SESSION;
        }
        return session.state() == SessionState.DISCONNECTED ? DecisionRule.RECONNECTED : DecisionRule.EXISTING_SESSION;
    }
}
