package io.usher.node.api.mapping;

import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.AddressRange;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.Transfer;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.LaunchFailure;
import io.usher.core.model.session.LaunchFailureCause;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.SessionEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Maps assignments and sessions. */
public final class SessionMapping {

    private static final EnumMapping<SessionState, io.usher.proto.v1.Session.State> STATES =
            EnumMapping.of(SessionState.class, io.usher.proto.v1.Session.State.class, "STATE_");
    private static final EnumMapping<ActionKind, io.usher.proto.v1.Session.Action> ACTIONS = EnumMapping.of(
            ActionKind.class,
            io.usher.proto.v1.Session.Action.class,
            "ACTION_",
            Set.of(ActionKind.MESSAGE, ActionKind.REBOOT));
    private static final EnumMapping<EndReason, io.usher.proto.v1.Session.EndReason> END_REASONS =
            EnumMapping.of(EndReason.class, io.usher.proto.v1.Session.EndReason.class, "END_REASON_");
    private static final EnumMapping<DecisionRule, Assignment.Rule> RULES =
            EnumMapping.of(DecisionRule.class, Assignment.Rule.class, "RULE_");

    private static final EnumMapping<SessionChange, SessionEvent.Change> CHANGES =
            EnumMapping.of(SessionChange.class, SessionEvent.Change.class, "CHANGE_");

    private static final EnumMapping<LaunchFailureCause, io.usher.proto.v1.LaunchFailureCause> CAUSES = EnumMapping.of(
            LaunchFailureCause.class, io.usher.proto.v1.LaunchFailureCause.class, "LAUNCH_FAILURE_CAUSE_");

    /** The exit code of a POSIX shell. */
    private static final OptionalInt COMMAND_NOT_FOUND = OptionalInt.of(127);

    private SessionMapping() {}

    /**
     * Reads the request; throws {@link InvalidFieldsException}.
     *
     * @param connection address of the client as the connection shows it, used if the client reports none
     */
    public static AssignSession toCommand(AssignSessionRequest request, String connection) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<ResourceId> resource = checks.check("resource", () -> Names.resource(request.getResource()));
        Supplier<UserFacts> facts = UserFacts.of(checks, request, connection);
        Supplier<Optional<Duration>> wait = checks.check(
                "max_wait",
                () -> request.hasMaxWait()
                        ? Optional.of(AssignSession.requireWait(Times.duration(request.getMaxWait())))
                        : Optional.empty());
        if (request.getPrelaunch() && request.hasMaxWait()) {
            checks.violate("prelaunch", "must not be set together with max_wait, found both");
        }
        Supplier<Optional<ReturnTarget>> target = returnTarget(checks, request);
        Supplier<List<Transfer>> blocked =
                ResourceMapping.transfers(checks, "blocked_transfers", request.getBlockedTransfersList());
        UserFacts checked = checks.result(facts);
        return new AssignSession(
                checked.user(),
                resource.get(),
                checked.client(),
                checked.groups(),
                wait.get(),
                request.getPrelaunch(),
                request.getUseKnownGroups(),
                target.get(),
                blocked.get(),
                checked.groupsUnknown(),
                List.of());
    }

    private static Supplier<Optional<ReturnTarget>> returnTarget(FieldChecks checks, AssignSessionRequest request) {
        boolean named = !request.getSession().isEmpty();
        if (named && (request.getPrelaunch() || request.hasMaxWait())) {
            checks.violate("session", "must not be set together with max_wait or prelaunch");
        }
        if (!named && request.getReconnect()) {
            checks.violate("reconnect", "requires session");
        }
        return checks.check(
                "session",
                () -> Names.optional(request.getSession(), Names::session)
                        .map(id -> new ReturnTarget(id, request.getReconnect())));
    }

    /** Reads a filter by state; empty for all. */
    public static Optional<SessionState> state(io.usher.proto.v1.Session.State state) {
        return state == io.usher.proto.v1.Session.State.STATE_UNSPECIFIED
                ? Optional.empty()
                : Optional.of(STATES.toCore(state));
    }

    /** Reads a filter by client: a machine name in any case, an address or a network. */
    public static Predicate<ClientInfo> client(String text) {
        ClientInfo wanted = new ClientInfo(text, "");
        Optional<AddressRange> network = network(text);
        return client -> client.name().equalsIgnoreCase(wanted.name())
                || network.filter(range -> range.contains(client.address())).isPresent();
    }

    /** A text that is no network is a name, unless it has a prefix length. */
    private static Optional<AddressRange> network(String text) {
        try {
            return Optional.of(new AddressRange(text));
        } catch (IllegalArgumentException e) {
            if (text.indexOf('/') >= 0) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns the rule that made the decision. */
    public static Assignment.Rule toProto(DecisionRule rule) {
        return RULES.toProto(rule);
    }

    /** Returns the assignment with its ticket. */
    public static Assignment toProto(Granted granted, String ticket) {
        Assignment.Builder builder = Assignment.newBuilder()
                .setSession(Names.of(granted.session()))
                .setHost(Names.of(granted.host()))
                .setEndpoint(granted.endpoint())
                .setTicket(ticket)
                .setFence(granted.fence().toString())
                .setTicketExpireTime(Times.of(granted.expires()))
                .setRule(RULES.toProto(granted.rule()))
                .setDecision(Names.ofDecision(granted.fence().position()))
                .setHostOpensResource(granted.hostOpensResource())
                .addAllRoutes(RouteMapping.toProto(granted));
        granted.warnings().forEach(warning -> builder.addWarnings(LimitMapping.toProto(warning)));
        return builder.build();
    }

    public static io.usher.proto.v1.Session toProto(Session session) {
        // Created again for each request.
        ClientInfo client = session.client();
        Grant grant = session.grant();
        io.usher.proto.v1.Session.Builder builder = io.usher.proto.v1.Session.newBuilder()
                .setName(Names.of(session.id()))
                .setUser(session.user().value())
                .setResource(session.resource().map(Names::of).orElse(""))
                .setPool(Names.of(session.seat().pool()))
                .setHost(Names.of(session.host()))
                .setState(STATES.toProto(session.state()))
                .setStateTime(Times.of(session.status().since()))
                .setFence(grant.fence().toString())
                .setTicketRedeemed(grant.redeemed())
                .setPrelaunched(grant.prelaunched())
                .setHostKey(session.status().hostKey().orElse(""))
                .setClientName(client.name())
                .setClientAddress(client.address())
                .setClientOs(client.operatingSystem())
                .setGateway(client.gateway())
                .setRequestId(grant.request().map(Object::toString).orElse(""))
                .setRevision(session.changed().index());
        session.furtherResources().forEach(resource -> builder.addFurtherResources(Names.of(resource)));
        session.runningResources().forEach(resource -> builder.addRunningResources(Names.of(resource)));
        session.launchFailure().ifPresent(failure -> builder.setLaunchFailure(toProto(failure)));
        session.status().action().ifPresent(action -> builder.setPendingAction(ACTIONS.toProto(action.kind())));
        session.status().unusedSince().ifPresent(time -> builder.setUnusedTime(Times.of(time)));
        session.status().endReason().ifPresent(reason -> builder.setEndReason(END_REASONS.toProto(reason)));
        return builder.build();
    }

    /** Returns a launch that failed. */
    public static io.usher.proto.v1.LaunchFailure toProto(LaunchFailure failure) {
        FailedLaunch launch = failure.launch();
        io.usher.proto.v1.LaunchFailure.Builder builder = io.usher.proto.v1.LaunchFailure.newBuilder()
                .setResource(Names.of(launch.resource()))
                .setFence(launch.fence().toString())
                .setError(launch.error())
                .setFailTime(Times.of(failure.time()));
        launch.exitCode().ifPresent(builder::setExitCode);
        launch.cause()
                .or(() -> Optional.of(LaunchFailureCause.NOT_INSTALLED)
                        .filter(_ -> launch.exitCode().equals(COMMAND_NOT_FOUND)))
                .ifPresent(cause -> builder.setCause(toProto(cause)));
        return builder.build();
    }

    public static io.usher.proto.v1.LaunchFailureCause toProto(LaunchFailureCause cause) {
        return CAUSES.toProto(cause);
    }

    /** Returns a session at the start of a watch. */
    public static SessionEvent present(Session session) {
        return SessionEvent.newBuilder()
                .setChange(SessionEvent.Change.CHANGE_PRESENT)
                .setSession(toProto(session))
                .build();
    }

    /** Returns a change for watchers. */
    public static SessionEvent changed(SessionChanged changed) {
        return SessionEvent.newBuilder()
                .setChange(CHANGES.toProto(changed.change()))
                .setSession(toProto(changed.session()))
                .build();
    }
}
