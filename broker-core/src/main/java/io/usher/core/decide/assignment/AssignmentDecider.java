package io.usher.core.decide.assignment;

import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.Refused;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/** Rules of an assignment, in the order of the design: resource, existing session, limits, placement. */
public final class AssignmentDecider {

    public static final CommandTable<AssignmentDecider> COMMANDS =
            CommandTable.of(AssignmentDecider::new).on(AssignSession.class, AssignmentDecider::assignAsSpelled);

    private static final Access NOT_ASKED = new Access(ResourceState.ENABLED, Optional.empty(), "", List.of());

    private final BrokerView view;
    private final CommandContext context;

    public AssignmentDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling assignAsSpelled(AssignSession command) {
        return assign(command.by(view.names().spelled(command.user())));
    }

    /** From the third feature level on every refusal is recorded, so that support can see the data of the client. */
    Ruling assign(AssignSession asked) {
        AssignSession command = asked.useKnownGroups() && asked.groups().isEmpty() ? withKnownGroups(asked) : asked;
        Ruling ruling = decide(command);
        return ruling.reply() instanceof Refusal refusal && view.featureLevel().covers(FeatureLevel.RECORDED_REFUSALS)
                ? new Ruling(refusal, List.of(new DecisionRecorded(explained(command, refusal, ruling.events()))))
                : ruling;
    }

    /** Several records are of one user after the site has dropped its domains. */
    private AssignSession withKnownGroups(AssignSession command) {
        return view.security().knownGroups().of(command.user()).stream()
                .reduce((earlier, later) -> later)
                .filter(known -> !known.isOver(context.now()))
                .filter(known -> counts(known, command))
                .map(known -> command.in(known.groups()))
                .orElseGet(
                        () -> command.with(view.featureLevel().covers(FeatureLevel.UNKNOWN_DENIES), command.offsets()));
    }

    /** Groups from a host of another pool count only against the user. */
    private boolean counts(KnownGroups known, AssignSession command) {
        return view.resource(command.resource())
                .filter(resource -> Access.distrustsGroups(view, resource, known.host()))
                .map(resource -> !accessOf(command.in(known.groups()), resource).isAllowed())
                .orElse(true);
    }

    private Access accessOf(AssignSession command, Resource resource) {
        return Access.of(view, resource, view.factsOf(command.requester(), context.now()));
    }

    private Decision explained(AssignSession command, Refusal refusal, List<Event> events) {
        Decision decision = events.stream()
                .filter(DecisionRecorded.class::isInstance)
                .map(event -> ((DecisionRecorded) event).decision())
                .findFirst()
                .orElseGet(() -> new AssignmentAnswer(view, context)
                        .unplaced(command, DecisionRule.REFUSED, Optional.empty(), List.of(), NOT_ASKED));
        return decision.with(Refused.of(refusal.reason().name(), command.client(), command.groups()));
    }

    private Ruling decide(AssignSession command) {
        Optional<Resource> found = view.resource(command.resource());
        if (found.isEmpty()) {
            return new Ruling(Refusals.resourceNotFound(command.resource()), List.of());
        }
        Resource resource = found.get();
        Access access = accessOf(command, resource);
        return switch (access.state()) {
            // A disabled resource is hidden: to a user it does not exist.
            case DISABLED -> new Ruling(Refusals.resourceNotFound(command.resource()), List.of());
            case MAINTENANCE ->
                Ruling.refuse(
                        RefusalReason.RESOURCE_IN_MAINTENANCE,
                        "resource",
                        resource.id(),
                        "message",
                        access.maintenanceMessage());
            case ENABLED -> access.isAllowed() ? enter(command, resource, access) : denied(command, access);
        };
    }

    private Ruling enter(AssignSession command, Resource resource, Access access) {
        if (!command.blockedTransfers().containsAll(view.poolBlocks().effective(resource))) {
            return Ruling.refuse(RefusalReason.BROWSER_REQUIRED, "resource", resource.id());
        }
        if (command.returnTo().isPresent()) {
            return new Reconnect(view, context)
                    .returnTo(command, command.returnTo().get(), resource, access);
        }
        return new ExistingSession(view, resource)
                .of(command.user(), command.client(), context.now())
                .map(session -> new Reconnect(view, context).enter(command, session, resource, access))
                .orElseGet(() -> new NewSession(view, context).place(command, resource, access));
    }

    /** Checked before the user's own session: a user whom the rules refuse at present cannot reconnect to it either. */
    private Ruling denied(AssignSession command, Access access) {
        Decision decision = new AssignmentAnswer(view, context)
                .unplaced(command, DecisionRule.ACCESS_DENIED, Optional.empty(), List.of(), access);
        Refusal refusal = Refusal.of(
                RefusalReason.ACCESS_DENIED, "resource", command.resource(), "decision", decision.position());
        return new Ruling(refusal, List.of(new DecisionRecorded(decision)));
    }
}
