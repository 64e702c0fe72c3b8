package io.usher.core.decide.assignment;

import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the answer to an assignment, and the decision that explains it where no hosts were compared. */
final class AssignmentAnswer {

    private final BrokerView view;
    private final CommandContext context;

    AssignmentAnswer(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** A decision for which no hosts were compared. */
    Decision unplaced(
            AssignSession command,
            DecisionRule rule,
            Optional<HostId> host,
            List<LimitFinding> reached,
            Access access) {
        return new Decision(
                context.position(),
                context.now(),
                command.user(),
                command.resource(),
                rule,
                Optional.empty(),
                host,
                List.of(),
                List.of(),
                reached,
                List.of(),
                access.findings());
    }

    Ruling overLimit(AssignSession command, List<LimitFinding> reached, LimitFinding finding, Access access) {
        Decision decision = unplaced(command, DecisionRule.OVER_LIMIT, Optional.empty(), reached, access);
        RefusalReason reason = finding.kind() == LimitKind.USERS_OF_RESOURCE
                ? RefusalReason.RESOURCE_LIMIT_REACHED
                : RefusalReason.USER_LIMIT_REACHED;
        Refusal refusal = Refusal.of(
                reason,
                "user",
                decision.user(),
                "resource",
                decision.resource(),
                "decision",
                decision.position(),
                "kind",
                finding.kind(),
                "limit",
                finding.limit(),
                "found",
                finding.found());
        return new Ruling(refusal, List.of(new DecisionRecorded(decision)));
    }

    Ruling grant(Session session, Host host, Resource resource, Decision decision, List<Event> events) {
        Grant grant = session.grant();
        UserName user = session.user();
        Granted granted = new Granted(
                session.id(),
                user,
                host.id(),
                host.registration().endpoint(),
                grant.incarnation(),
                grant.fence(),
                grant.expires(),
                decision.rule(),
                warnings(decision.limits()),
                NearestRoutes.of(view, host, resource),
                host.hasSessionHelper());
        Optional<QueueEntry> place = QueueAdmission.placeOf(view, user, resource.id());
        // A ticket that starts nothing is not what a user in the queue waits for.
        if (place.isEmpty() || isReturn(session)) {
            return new Ruling(granted, events);
        }
        List<Event> all = new ArrayList<>(events);
        all.add(new QueueLeft(place.get(), context.now(), granted));
        return new Ruling(granted, all);
    }

    private static boolean isReturn(Session session) {
        return session.launches()
                .flatMap(launches -> launches.ticket(session.grant().fence()))
                .filter(launch -> !launch.opens())
                .isPresent();
    }

    private static List<LimitFinding> warnings(List<LimitFinding> findings) {
        return findings.isEmpty()
                ? findings
                : findings.stream()
                        .filter(finding -> finding.policy().warnsUser()
                                && !finding.policy().refuses())
                        .toList();
    }
}
