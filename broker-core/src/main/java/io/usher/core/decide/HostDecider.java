package io.usher.core.decide;

import io.usher.core.command.AddHost;
import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.EndJobs;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.MoveHost;
import io.usher.core.command.RecordHostIdentity;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.UpdateHost;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.HostSignIns;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.EnrolledPool;
import io.usher.core.decide.power.PowerDecider;
import io.usher.core.event.Event;
import io.usher.core.event.Event.BindingRemoved;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.HostRemoved;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.Registration;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of registered hosts. */
final class HostDecider {

    static final CommandTable<HostDecider> COMMANDS = CommandTable.of(HostDecider::new)
            .on(AddHost.class, HostDecider::add)
            .on(EndJobs.class, HostDecider::endJobs)
            .on(MarkHostLost.class, HostDecider::markLost)
            .on(MoveHost.class, HostDecider::move)
            .on(RecordHostIdentity.class, HostDecider::recordIdentity)
            .on(RemoveHost.class, HostDecider::remove)
            .on(UpdateHost.class, HostDecider::update);

    private static final String NO_AGENT = "none";

    private final BrokerView view;
    private final CommandContext context;

    HostDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** The host is lost until a gateway reports it as reachable. */
    private Ruling add(AddHost command) {
        if (view.pool(command.pool()).isEmpty()) {
            return PoolDecider.notFound(command.pool());
        }
        if (view.host(command.id()).isPresent()) {
            return Ruling.refuse(RefusalReason.HOST_EXISTS, "host", command.id());
        }
        if (view.hosts().size() >= Limits.HOSTS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "hosts", "bound", Limits.HOSTS);
        }
        return power().refuseMachine(command.id(), command.settings().machine()).orElseGet(() -> create(command));
    }

    private Ruling create(AddHost command) {
        Host added = new Host(
                command.id(),
                command.pool(),
                command.settings(),
                new Registration(
                        new HostIncarnation(context.position()),
                        NO_AGENT,
                        command.settings().agentlessAddress().orElseThrow()),
                new HostStatus(HostState.LOST, context.now(), Load.NONE, 0),
                context.position());
        Host host = OwnersFiles.returned(view, added);
        return Ruling.answer(new HostAnswer(host), new HostChanged(host, HostChange.CREATED));
    }

    private Ruling update(UpdateHost command) {
        Optional<Host> found = view.host(command.id());
        if (found.isEmpty()) {
            return notFound(command.id());
        }
        return Etag.refuseUnless(command.expected(), found.get().changed())
                .or(() -> refuseToClose(found.get(), command))
                .or(() -> refuseToReplaceClone(found.get(), command.settings()))
                .or(() -> power().refuseMachine(command.id(), command.settings().machine()))
                .orElseGet(() -> {
                    Host host = found.get().withSettings(command.settings(), context.position());
                    return new Ruling(new HostAnswer(host), new LogonDecider(view, context).changesTo(List.of(host)));
                });
    }

    private static Optional<Ruling> refuseToReplaceClone(Host host, HostSettings settings) {
        boolean namesOther =
                settings.machine().isPresent() || settings.agentlessAddress().isPresent();
        return host.isFromTemplate() && namesOther
                ? Optional.of(
                        CloneRules.refuse(host, "it cannot have a machine or an address; add another host for that"))
                : Optional.empty();
    }

    private Ruling recordIdentity(RecordHostIdentity command) {
        Optional<Host> found = view.host(command.id())
                .filter(host -> host.settings().agentlessAddress().isPresent());
        if (found.isEmpty()) {
            return notFound(command.id());
        }
        Host host = found.get().with(command.appliedTo(found.get()));
        return host.equals(found.get())
                ? Ruling.answer(new HostAnswer(host))
                : Ruling.answer(new HostAnswer(host), new HostChanged(host, HostChange.IDENTITY_CHANGED));
    }

    private Optional<Ruling> refuseToClose(Host host, UpdateHost command) {
        return new LogonDecider(view, context)
                .refuseToClose(host.pool(), List.of(host), command.settings().logonControl());
    }

    /** Only a lost host: one that is up would register again at once, and its sessions would count as unknown. */
    private Ruling remove(RemoveHost command) {
        Optional<Host> host = view.host(command.id());
        EnrolledPool enrolled = new EnrolledPool(view, context.now(), command.id());
        if (host.isEmpty()) {
            return enrolled.removingUnregistered().orElseGet(() -> notFound(command.id()));
        }
        if (host.get().isUp()) {
            return Ruling.refuse(RefusalReason.HOST_IS_UP, "host", command.id());
        }
        return CloneRules.refuseRemoval(view, host.get())
                .or(() -> power().refuseToRelease(host.get()))
                .orElseGet(() -> enrolled.removing(host.get(), removal(command.id())));
    }

    /** Pools count their hosts and sessions, so the host is removed from one and added to the other. */
    private Ruling move(MoveHost command) {
        if (view.pool(command.pool()).isEmpty()) {
            return PoolDecider.notFound(command.pool());
        }
        EnrolledPool enrolled = new EnrolledPool(view, context.now(), command.id());
        Optional<Host> found = view.host(command.id());
        if (found.isEmpty()) {
            return enrolled.pool().isPresent() ? enrolled.moving(command.pool(), List.of()) : notFound(command.id());
        }
        Host host = found.get();
        if (host.pool().equals(command.pool())) {
            return Ruling.done();
        }
        if (host.isFromTemplate()) {
            return CloneRules.refuse(host, "it cannot move; give the other pool a template");
        }
        if (host.isUp()) {
            return Ruling.refuse(RefusalReason.HOST_IS_UP, "host", command.id());
        }
        List<Event> events = removal(host.id());
        view.bindings().find(host.id()).ifPresent(binding -> events.add(new BindingRemoved(host.id())));
        Host moved = new Host(
                host.id(),
                command.pool(),
                host.settings(),
                host.registration(),
                host.status(),
                context.position(),
                Optional.empty(),
                host.power(),
                host.trust(),
                host.knownFiles());
        events.add(new HostChanged(moved, HostChange.CREATED));
        return enrolled.moving(command.pool(), events);
    }

    private List<Event> removal(HostId id) {
        List<Event> events = new ArrayList<>();
        for (Session session : view.sessionsOn(id)) {
            events.add(new SessionChanged(endedWithHost(session), SessionChange.ENDED));
        }
        events.addAll(HostSignIns.endByRemoval(view, id));
        events.add(new HostRemoved(id));
        return events;
    }

    /** The host may still run the session, and receives the order to end it if it ever comes back. */
    private Session endedWithHost(Session session) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                ? session.endedUnconfirmed(EndReason.HOST_REMOVED, context.now(), context.position())
                : session.with(session.status().ended(EndReason.HOST_REMOVED, context.now()), context.position());
    }

    /**
     * Makes sure that a user never has two running sessions: sessions are given up only when the host's own lease is
     * certainly over. The primary measures the silence, and this rule checks it.
     */
    private Ruling markLost(MarkHostLost command) {
        Optional<Host> found = view.host(command.host());
        if (found.isEmpty()) {
            return notFound(command.host());
        }
        Host host = found.get();
        if (!host.incarnation().equals(command.incarnation())) {
            return Ruling.refuse(
                    RefusalReason.STALE_INCARNATION,
                    "host",
                    host.id(),
                    "expected",
                    host.incarnation(),
                    "found",
                    command.incarnation());
        }
        if (!host.isUp()) {
            return Ruling.done();
        }
        Duration lostAfter = view.siteSettings().lostAfter();
        if (command.silence().compareTo(lostAfter) < 0) {
            return Ruling.refuse(
                    RefusalReason.LEASE_NOT_OVER, "host", host.id(), "expected", lostAfter, "found", command.silence());
        }
        return Ruling.done(lossOf(host).toArray(Event[]::new));
    }

    private List<Event> lossOf(Host host) {
        List<Event> events = new ArrayList<>();
        Host lost = host.withStatus(host.status().lost(context.now()), context.position());
        events.add(new HostChanged(lost, HostChange.LOST));
        for (Session session : view.sessionsOn(host.id())) {
            Session changed =
                    session.with(session.status().lost(context.now(), view.featureLevel()), context.position());
            events.add(new SessionChanged(changed, SessionChange.LOST));
        }
        events.addAll(HostSignIns.endByLoss(view, host));
        return events;
    }

    private PowerDecider power() {
        return new PowerDecider(view, context);
    }

    private Ruling endJobs(EndJobs command) {
        return view.host(command.host()).isPresent() ? Ruling.done() : notFound(command.host());
    }

    static Ruling notFound(HostId id) {
        return Ruling.refuse(RefusalReason.HOST_NOT_FOUND, "host", id);
    }
}
