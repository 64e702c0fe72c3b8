package io.usher.node.api.mapping;

import io.usher.core.command.ControlHostLogons;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.HostChange;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.HostTrust;
import io.usher.core.model.host.IdentityProof;
import io.usher.core.model.host.Label;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.power.Machine;
import io.usher.core.model.resource.Route;
import io.usher.node.api.counts.HostCounts;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.HostEvent;
import io.usher.proto.v1.HostTrust.Proof;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/** Maps hosts. */
public final class HostMapping {

    private static final EnumMapping<LogonControl, io.usher.proto.v1.LogonControl> CONTROLS =
            EnumMapping.of(LogonControl.class, io.usher.proto.v1.LogonControl.class, "LOGON_CONTROL_");
    private static final EnumMapping<HostState, io.usher.proto.v1.Host.State> STATES =
            EnumMapping.of(HostState.class, io.usher.proto.v1.Host.State.class, "STATE_");

    private static final EnumMapping<HostChange, HostEvent.Change> CHANGES = EnumMapping.of(
            HostChange.class, HostEvent.Change.class, "CHANGE_", Set.of(HostChange.HEARD, HostChange.FILES_CHANGED));

    private static final EnumMapping<IdentityProof, Proof> PROOFS =
            EnumMapping.of(IdentityProof.class, Proof.class, "PROOF_");

    private HostMapping() {}

    /** Reads the settings that administrators set on a host; fields without a value get their default. */
    public static Supplier<HostSettings> settings(FieldChecks checks, io.usher.proto.v1.Host host) {
        Supplier<OptionalInt> weight = HostPolicyMapping.weight(checks, "host.weight", host.getWeight());
        Supplier<OptionalInt> seats = HostPolicyMapping.maxSessions(checks, "host.max_sessions", host.getMaxSessions());
        Supplier<OptionalInt> pending = HostPolicyMapping.pendingLogonLimit(
                checks, "host.pending_logon_limit", host.hasPendingLogonLimit(), host.getPendingLogonLimit());
        Supplier<SessionTimeouts> timeouts = HostPolicyMapping.timeouts(
                checks,
                "host",
                HostPolicyMapping.given(host.hasLingerTimeout(), host.getLingerTimeout()),
                HostPolicyMapping.given(host.hasDisconnectedTimeout(), host.getDisconnectedTimeout()));
        Supplier<LogonControl> control = checks.check(
                "host.logon_control",
                () -> host.getLogonControl() == io.usher.proto.v1.LogonControl.LOGON_CONTROL_UNSPECIFIED
                        ? LogonControl.ENABLED
                        : CONTROLS.toCore(host.getLogonControl()));
        Supplier<String> description = checks.check("host.description", () -> {
            Pool.requireDescription(host.getDescription());
            return host.getDescription();
        });
        Supplier<List<Route>> routes = RouteMapping.routes(checks, "host.routes", host.getRoutesList());
        Supplier<List<Label>> labels = LabelMapping.ofHost(checks, host.getLabelsList());
        Supplier<Optional<String>> address = checks.check(
                "host.agentless_address", () -> Names.optional(host.getAgentlessAddress(), HostMapping::endpoint));
        Supplier<Optional<Machine>> machine =
                checks.check("host.machine", () -> Names.optional(host.getMachine(), Machine::new));
        return () -> new HostSettings(
                new HostPolicy(weight.get(), seats.get(), pending.get(), timeouts.get()),
                control.get(),
                description.get(),
                routes.get(),
                labels.get(),
                address.get(),
                machine.get());
    }

    private static String endpoint(String text) {
        Registration.requireEndpoint(text);
        return text;
    }

    static LogonControl control(io.usher.proto.v1.LogonControl control) {
        return CONTROLS.toCore(control);
    }

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static ControlHostLogons toCommand(ControlHostLogonsRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<HostId> id = checks.check("name", () -> Names.host(request.getName()));
        Supplier<LogonControl> control = checks.check("logon_control", () -> control(request.getLogonControl()));
        return checks.result(() -> new ControlHostLogons(id.get(), control.get(), request.getAllowBelowMinimum()));
    }

    /** Returns settings of which only weight and seats differ from the defaults. */
    static Supplier<HostSettings> proposed(FieldChecks checks, ConnectRequest.Register register) {
        Supplier<OptionalInt> weight = HostPolicyMapping.weight(checks, "register.weight", register.getWeight());
        Supplier<OptionalInt> seats =
                HostPolicyMapping.maxSessions(checks, "register.max_sessions", register.getMaxSessions());
        return () -> new HostSettings(
                new HostPolicy(weight.get(), seats.get(), OptionalInt.empty()),
                HostSettings.DEFAULTS.logonControl(),
                HostSettings.DEFAULTS.description());
    }

    static LogonControl toCore(io.usher.proto.v1.LogonControl control) {
        return CONTROLS.toCore(control);
    }

    static io.usher.proto.v1.LogonControl toProto(LogonControl control) {
        return CONTROLS.toProto(control);
    }

    /** A host that is off is neither up nor lost, so programs that know nothing of power neither use nor remove it. */
    public static io.usher.proto.v1.Host.State state(Host host) {
        return host.isUp() || host.isLost()
                ? STATES.toProto(host.status().state())
                : io.usher.proto.v1.Host.State.STATE_OFF;
    }

    /** Returns the host without the values that follow from its pool and its sessions. */
    public static io.usher.proto.v1.Host toProto(Host host) {
        HostPolicy policy = host.settings().policy();
        io.usher.proto.v1.Host.Builder builder = io.usher.proto.v1.Host.newBuilder()
                .setName(Names.of(host.id()))
                .setPool(Names.of(host.pool()))
                .setDescription(host.settings().description())
                .setWeight(policy.weight().orElse(0))
                .setMaxSessions(policy.maxSessions().orElse(0))
                .setLogonControl(CONTROLS.toProto(host.settings().logonControl()))
                .setState(state(host))
                .setStateTime(Times.of(host.status().since()))
                .setEndpoint(host.endpoint().orElse(""))
                .setIncarnation(host.incarnation().toString())
                .setLoad(CounterMapping.toProto(host.status().load()))
                .addAllRoutes(RouteMapping.toProto(host.settings().routes()))
                .addAllLabels(LabelMapping.toProto(host.settings().labels()))
                .setSessionHelper(host.hasSessionHelper())
                .setDesktopsOnly(host.hasDesktopsOnly())
                .setEtag(PoolMapping.etag(host.changed()));
        host.registration().capabilities().sessionHelperProblem().ifPresent(builder::setSessionHelperProblem);
        // The version of an agentless host would be that of the gateway that registers it.
        if (host.settings().agentlessAddress().isEmpty()) {
            host.registration().capabilities().agentVersion().ifPresent(builder::setAgentVersion);
        }
        host.settings().agentlessAddress().ifPresent(builder::setAgentlessAddress);
        host.settings().machine().map(Machine::value).ifPresent(builder::setMachine);
        host.trust().map(HostMapping::trust).ifPresent(builder::setTrust);
        host.power().map(PowerMapping::toProto).ifPresent(builder::setPower);
        policy.pendingLogonLimit().ifPresent(builder::setPendingLogonLimit);
        HostPolicyMapping.fill(policy.timeouts(), builder::setLingerTimeout, builder::setDisconnectedTimeout);
        host.status()
                .health()
                .filter(health -> host.isReady())
                .map(health -> HealthMapping.toProto(health, host))
                .ifPresent(builder::setHealth);
        return withFailedLogons(builder, host);
    }

    private static io.usher.proto.v1.Host withFailedLogons(io.usher.proto.v1.Host.Builder builder, Host host) {
        builder.setFailedLogons(host.health().logons().failedUsers().size());
        LogonFailures failures = host.status().failures();
        if (failures.failedLogons() > 0) {
            builder.setFailedLogons(failures.failedLogons()).setFailuresExpireTime(Times.of(failures.forgotten()));
        }
        return builder.build();
    }

    private static io.usher.proto.v1.HostTrust trust(HostTrust trust) {
        var message = io.usher.proto.v1.HostTrust.newBuilder()
                .setTrusted(identity(trust.trusted()))
                .setChanged(trust.presented().isPresent())
                .setProof(PROOFS.toProto(trust.proof()));
        trust.presented().map(HostMapping::identity).ifPresent(message::setPresented);
        return message.build();
    }

    private static io.usher.proto.v1.HostIdentity identity(HostIdentity identity) {
        return io.usher.proto.v1.HostIdentity.newBuilder()
                .setCertificateSha256(identity.certificate())
                .setNla(identity.nla())
                .build();
    }

    /** Returns the host with the values that follow from its pool and its sessions. */
    public static io.usher.proto.v1.Host toProto(HostCounts counted) {
        var builder = toProto(counted.host()).toBuilder();
        counted.hold().ifPresent(builder::setHold);
        return builder.setEffectiveMaxSessions(counted.maxSessions())
                .setSeatCount(counted.capacity())
                .setSessionCount(counted.seats().taken())
                .setPendingCount(counted.seats().pending())
                .setInFlightCount(counted.seats().inFlight())
                .build();
    }

    /** Returns a host at the start of a watch. */
    public static HostEvent present(Host host) {
        return HostEvent.newBuilder()
                .setChange(HostEvent.Change.CHANGE_PRESENT)
                .setHost(toProto(host))
                .build();
    }

    /** Returns a change for watchers; empty if nothing has changed for them. */
    public static Optional<HostEvent> changed(HostChanged changed) {
        return CHANGES.find(changed.change())
                .map(change -> HostEvent.newBuilder()
                        .setChange(change)
                        .setHost(toProto(changed.host()))
                        .build());
    }

    public static HostEvent removed(HostId host) {
        return HostEvent.newBuilder()
                .setChange(HostEvent.Change.CHANGE_REMOVED)
                .setHost(io.usher.proto.v1.Host.newBuilder().setName(Names.of(host)))
                .build();
    }
}
