package io.usher.core.decide;

import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.Answer.LogonsControlled;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.command.ControlPoolLogons;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.HostChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules of logon control, for one host or for all hosts of a pool, and of the minimum of open hosts. */
final class LogonDecider {

    static final CommandTable<LogonDecider> COMMANDS = CommandTable.of(LogonDecider::new)
            .on(ControlHostLogons.class, LogonDecider::control)
            .on(ControlPoolLogons.class, LogonDecider::control);

    private final BrokerView view;
    private final CommandContext context;

    LogonDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling control(ControlHostLogons command) {
        Optional<Host> found = view.host(command.host());
        if (found.isEmpty()) {
            return HostDecider.notFound(command.host());
        }
        Optional<Ruling> refusal = command.belowMinimum()
                ? Optional.empty()
                : refuseToClose(found.get().pool(), List.of(found.get()), command.control());
        return refusal.orElseGet(() -> {
            Host host = controlled(found.get(), command.control());
            return new Ruling(new HostAnswer(host), host.equals(found.get()) ? List.of() : changesTo(List.of(host)));
        });
    }

    private Ruling control(ControlPoolLogons command) {
        if (view.pool(command.pool()).isEmpty()) {
            return PoolDecider.notFound(command.pool());
        }
        List<Host> hosts = List.copyOf(view.hostsOf(command.pool()));
        Optional<Ruling> refusal =
                command.belowMinimum() ? Optional.empty() : refuseToClose(command.pool(), hosts, command.control());
        return refusal.orElseGet(() -> {
            List<Event> events = changesOf(hosts, command.control());
            long changed = events.stream().filter(HostChanged.class::isInstance).count();
            return new Ruling(new LogonsControlled(Math.toIntExact(changed)), events);
        });
    }

    /** The changed hosts of a pool whose logon control differs, with the consequences. */
    List<Event> changesOf(List<Host> hosts, LogonControl control) {
        return changesTo(hosts.stream()
                .filter(host -> !isDecided(host, control) && !staysDisabled(host, control))
                .map(host -> controlled(host, control))
                .toList());
    }

    /** The same for a schedule, which remembers the former control to restore it. */
    List<Event> closing(List<Host> hosts, LogonControl control) {
        return changesTo(hosts.stream()
                .filter(host -> host.settings().logonControl() != control && !staysDisabled(host, control))
                .map(host -> host.closed(control, context.position()))
                .toList());
    }

    /** Restores hosts that a schedule has closed, unless an administrator has changed them since. */
    List<Event> reopening(List<Host> hosts) {
        return changesTo(hosts.stream()
                .flatMap(host -> host.closedFrom().map(before -> controlled(host, before)).stream())
                .toList());
    }

    /**
     * Records hosts with new settings. A disabled host gives up prelaunched sessions that no user has opened: they
     * cannot be opened now, and would keep their users from a session elsewhere for as long as they are held.
     */
    List<Event> changesTo(List<Host> hosts) {
        Stream<Event> changes = hosts.stream().map(host -> new HostChanged(host, HostChange.CONFIGURED));
        Stream<Event> orders = hosts.stream()
                .filter(host -> view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                        && host.settings().logonControl() == LogonControl.DISABLED
                        && view.seats(host.id()).prelaunched() > 0)
                .flatMap(host -> view.sessionsOn(host.id()).stream())
                .filter(session -> session.state() == SessionState.PENDING && session.isPrelaunched())
                .flatMap(session -> SessionDecider.logOff(session, context).stream());
        return Stream.concat(changes, orders).toList();
    }

    /** Draining a pool is meant to close it. A host that was disabled, perhaps for repair, would let users back in. */
    private boolean staysDisabled(Host host, LogonControl control) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && host.settings().logonControl() == LogonControl.DISABLED
                && control != LogonControl.ENABLED;
    }

    /** Refuses when fewer hosts would be open than the pool's policy requires, and fewer than now. */
    Optional<Ruling> refuseToClose(PoolId pool, List<Host> hosts, LogonControl control) {
        int minimum = view.pool(pool).orElseThrow().settings().minOpenHosts();
        long closing = control == LogonControl.ENABLED
                ? 0
                : hosts.stream().filter(Host::isOpen).count();
        if (minimum == 0 || closing == 0) {
            return Optional.empty();
        }
        long left = view.hostsOf(pool).stream().filter(Host::isOpen).count() - closing;
        return left >= minimum
                ? Optional.empty()
                : Optional.of(Ruling.refuse(
                        RefusalReason.TOO_FEW_OPEN_HOSTS, "pool", pool, "expected", minimum, "found", left));
    }

    private Host controlled(Host host, LogonControl control) {
        if (isDecided(host, control)) {
            return host;
        }
        return host.settings().logonControl() == control
                ? host.decidedByHand(context.position())
                : host.withSettings(host.settings().withLogonControl(control), context.position());
    }

    /** Whether an administrator set the control, and not a schedule. */
    private static boolean isDecided(Host host, LogonControl control) {
        return host.settings().logonControl() == control && host.closedFrom().isEmpty();
    }
}
