package io.usher.core.decide;

import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RegisterHost;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.EnrolledPool;
import io.usher.core.decide.power.PowerChanges;
import io.usher.core.event.Event.BindingRemoved;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.HostChange;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rules of a host's registration. A repeated registration of the same agent keeps its incarnation; a new agent, and any
 * that was lost, gets a new incarnation, so that tickets from before are void: while the host was lost its users may
 * have gone elsewhere.
 */
final class RegistrationDecider {

    static final CommandTable<RegistrationDecider> COMMANDS =
            CommandTable.of(RegistrationDecider::new).on(RegisterHost.class, RegistrationDecider::register);

    private final BrokerView view;
    private final CommandContext context;

    RegistrationDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling register(RegisterHost command) {
        if (view.pool(command.pool()).isEmpty()) {
            return PoolDecider.notFound(command.pool());
        }
        Optional<Host> found = view.host(command.id());
        if (found.isEmpty()) {
            return new EnrolledPool(view, context.now(), command.id())
                    .refuseIfRemoved()
                    .orElseGet(() -> create(command));
        }
        Host host = found.get();
        if (!host.pool().equals(command.pool())) {
            return inOtherPool(command, host.pool());
        }
        if (host.isFromTemplate() && host.machine().isEmpty()) {
            return CloneRules.refuse(host, "it has no machine yet; give this one another id");
        }
        if (command.isInForce(host, view.applied())) {
            return Ruling.answer(new HostAnswer(host));
        }
        boolean sameLife = host.isUp() && host.registration().agentInstance().equals(command.agentInstance());
        Recollection recalled = new Recollection(view, context, host, command.memory());
        Ruling registered =
                sameLife && !recalled.voidsTickets() ? move(recalled.host(), command) : renew(recalled.host(), command);
        return with(registered, recalled);
    }

    private static Ruling inOtherPool(RegisterHost command, PoolId pool) {
        return Ruling.refuse(
                RefusalReason.HOST_IN_OTHER_POOL, "host", command.id(), "expected", pool, "found", command.pool());
    }

    private Ruling create(RegisterHost command) {
        Optional<PoolId> enrolled = new EnrolledPool(view, context.now(), command.id()).pool();
        if (view.securitySettings().strict()
                && enrolled.isPresent()
                && !enrolled.get().equals(command.pool())) {
            return inOtherPool(command, enrolled.get());
        }
        if (view.hosts().size() >= Limits.HOSTS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "hosts", "bound", Limits.HOSTS);
        }
        Optional<Resource> application = view.resources().stream()
                .filter(resource -> command.capabilities().desktopsOnly()
                        && resource.kind() == ResourceKind.APPLICATION
                        && resource.settings().pools().contains(command.pool()))
                .findFirst();
        if (application.isPresent()) {
            return ResourceDecider.desktopsOnly(
                    command.id(), command.pool(), application.get().id());
        }
        Host host = new Host(
                command.id(),
                command.pool(),
                command.proposed(),
                registration(command),
                begun(Optional.empty()),
                context.position());
        Recollection recalled = new Recollection(view, context, OwnersFiles.returned(view, host), command.memory());
        Ruling created = answer(recalled.host(), HostChange.CREATED);
        // The binding of a removed host is of no use to its owner in another pool.
        boolean moved = view.bindings()
                .find(command.id())
                .filter(binding -> !binding.pool().equals(command.pool()))
                .isPresent();
        return with(moved ? created.with(new BindingRemoved(command.id())) : created, recalled);
    }

    private static Ruling with(Ruling ruling, Recollection recalled) {
        return new Ruling(
                ruling.reply(),
                Stream.concat(ruling.events().stream(), recalled.events().stream())
                        .toList());
    }

    private Ruling renew(Host host, RegisterHost command) {
        boolean restarted = !host.registration().agentInstance().equals(command.agentInstance());
        Host known = restarted ? host.restarted(context.position()) : host;
        HostStatus status = begun(host.status().idle())
                .with(host.health().restarted(view.seats(host.id()).taken(), context.now()));
        return answer(
                new PowerChanges(view, context.position(), context.now())
                        .registered(known.with(registration(command), status, context.position()), restarted),
                host.isUp() ? HostChange.REGISTERED : HostChange.BACK);
    }

    private Ruling move(Host host, RegisterHost command) {
        Registration before = host.registration();
        Registration moved = new Registration(
                before.incarnation(),
                before.agentInstance(),
                command.endpoint(),
                command.sessionLimit(),
                command.capabilities());
        return answer(host.with(moved, host.status(), context.position()), HostChange.REGISTERED);
    }

    private Registration registration(RegisterHost command) {
        return new Registration(
                new HostIncarnation(context.position()),
                command.agentInstance(),
                command.endpoint(),
                command.sessionLimit(),
                command.capabilities());
    }

    private HostStatus begun(Optional<Load> idle) {
        return new HostStatus(HostState.UP, context.now(), Load.NONE, 0).withIdle(idle);
    }

    private static Ruling answer(Host host, HostChange change) {
        return Ruling.answer(new HostAnswer(host), new HostChanged(host, change));
    }
}
