package io.usher.core.decide.power;

import io.usher.core.command.AdoptClone;
import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.decide.clone.CloneRecords;
import io.usher.core.decide.clone.CloneResults;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.clone.PoolClones;
import io.usher.core.decide.clone.Protection;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.HostSignIns;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rules of the commands for power. No machine is switched off under a user, because of three rules: only a host without
 * sessions gets a permit for a stop or a reset; drivers are called only within a permit; and a host gets no user from
 * the order until the machine was seen off and the permit is over.
 */
public final class PowerDecider {

    public static final CommandTable<PowerDecider> COMMANDS = CommandTable.of(PowerDecider::new)
            .on(
                    ControlHostPower.class,
                    (decider, command) -> decider.on(command.host(), host -> decider.control(host, command.action())))
            .on(MarkHostOff.class, (decider, command) -> decider.on(command.host(), command.order(), decider::markOff))
            .on(
                    PermitPowerCall.class,
                    (decider, command) ->
                            decider.on(command.host(), command.order(), host -> decider.permit(host, command.limit())))
            .on(
                    ReportPower.class,
                    (decider, command) -> decider.on(
                            command.host(), command.order(), host -> decider.report(host, command.failure())))
            .on(AdoptClone.class, PowerDecider::adopt)
            .on(ReviewPower.class, PowerDecider::review);

    private final BrokerView view;
    private final CommandContext context;
    private final PowerChanges changes;

    public PowerDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
        changes = new PowerChanges(view, context.position(), context.now());
    }

    private Ruling on(HostId id, Function<Host, Ruling> rule) {
        Optional<Host> host = view.host(id);
        if (host.isEmpty()) {
            return Ruling.refuse(RefusalReason.HOST_NOT_FOUND, "host", id);
        }
        return host.get().power().isPresent()
                ? rule.apply(host.get())
                : Ruling.refuse(RefusalReason.HOST_HAS_NO_MACHINE, "host", id);
    }

    private Ruling on(HostId id, LogPosition order, Function<Host, Ruling> rule) {
        return on(id, host -> PowerChanges.power(host).order().equals(order) ? rule.apply(host) : stale(host));
    }

    private Ruling control(Host host, PowerAction action) {
        PowerState state = host.powerState();
        boolean isUnderWay = switch (action) {
            case START, CREATE -> state.isComingUp() || host.isReady();
            case STOP -> state == PowerState.STOPPING || state == PowerState.OFF || state == PowerState.ABSENT;
            case RESET, DELETE ->
                state == PowerState.RESETTING || state == PowerState.DELETING || state == PowerState.ABSENT;
        };
        if (isUnderWay) {
            return Ruling.answer(new Answer.HostAnswer(host));
        }
        if (PowerChanges.power(host).isGoingDown()) {
            return busy(host);
        }
        if (action == PowerAction.START) {
            return state == PowerState.ABSENT
                    ? create(host)
                    : refuseForClone(host, action).orElseGet(() -> start(host));
        }
        PowerAction due = action == PowerAction.RESET && host.isFromTemplate() ? PowerAction.DELETE : action;
        return refuseInUse(host)
                .or(() -> refuseForClone(host, due))
                .or(() -> refuseAwaited(host))
                .or(() -> refuseBelowMinimum(host))
                .orElseGet(() -> changed(changes.begin(host, due, PowerCause.ADMINISTRATOR)));
    }

    private Ruling create(Host host) {
        Pool pool = view.pool(host.pool()).orElseThrow();
        PoolClones clones = new PoolClones(
                view, context.position(), context.now(), new CloneResults(pool, List.copyOf(view.hostsOf(pool.id()))));
        return clones.mayCreate()
                ? changed(clones.create(host, PowerCause.ADMINISTRATOR))
                : CloneRules.refuse(host, "the pool creates no machine now; 'usher pool get' shows why");
    }

    private Optional<Ruling> refuseForClone(Host host, PowerAction action) {
        if (action != PowerAction.DELETE) {
            return PowerChanges.canRegister(host)
                    ? Optional.empty()
                    : Optional.of(CloneRules.refuse(host, "its machine has not joined; 'usher host reset' deletes it"));
        }
        if (CloneRules.isRestored(view, host)) {
            return Optional.of(
                    CloneRules.refuse(host, "the site was restored or rolled back; run 'usher pool resume' first"));
        }
        return !Protection.fromDeletion(view, host).yieldsToAdministrator()
                ? Optional.of(CloneRules.refuse(host, "it has an owner; run 'usher binding delete' first"))
                : Optional.empty();
    }

    /** After a failed stop, an administrator's start says that the machine will not shut down any more. */
    private Ruling start(Host found) {
        Host host = found.with(PowerChanges.power(found).withStopRequested(false));
        if (PowerChanges.power(host).mayBeStopped(context.now())) {
            return busy(host);
        }
        if (PowerChanges.isStartable(host)) {
            return changed(changes.begin(host, PowerAction.START, PowerCause.ADMINISTRATOR));
        }
        return host.powerState() == PowerState.FAILED ? changed(changes.on(host)) : busy(host);
    }

    private Optional<Ruling> refuseInUse(Host host) {
        String use = changes.hasNoSession(host)
                ? "a user is logged in, for example by SSH or at its screen"
                : "it has sessions";
        return changes.isInUse(host) ? Optional.of(inUse(host, use)) : Optional.empty();
    }

    private Optional<Ruling> refuseAwaited(Host host) {
        return PowerReview.awaited(view, context.now()).containsValue(host.id())
                ? Optional.of(inUse(host, "a user waits for it"))
                : Optional.empty();
    }

    private Optional<Ruling> refuseBelowMinimum(Host host) {
        int minimum = view.pool(host.pool()).orElseThrow().settings().minOpenHosts();
        long left = view.hostsOf(host.pool()).stream().filter(Host::isOpen).count() - 1;
        return host.isOpen() && left < minimum
                ? Optional.of(Ruling.refuse(
                        RefusalReason.TOO_FEW_OPEN_HOSTS, "pool", host.pool(), "expected", minimum, "found", left))
                : Optional.empty();
    }

    private Ruling permit(Host host, Duration limit) {
        HostPower power = PowerChanges.power(host);
        if (!power.isGoingDown() || power.dueAction(context.now()).isEmpty()) {
            return stale(host);
        }
        if ((power.state() == PowerState.DELETING && CloneRules.isRestored(view, host))
                || CloneRules.isErasureVoid(view, host)
                || CloneRules.awaitsReport(view, host)) {
            return stale(host);
        }
        LogTime expires = context.now().plus(limit);
        // Even after the earlier one has expired, its holder's report may arrive and must not end this one.
        PowerPermit permit = power.permit()
                .filter(earlier -> !power.started())
                .map(earlier -> new PowerPermit(expires.max(earlier.expires()), true))
                .orElse(new PowerPermit(expires, false));
        return refuseInUse(host)
                .orElseGet(() -> changed(host.with(power.withPermit(Optional.of(permit))
                        .withStopRequested(true)
                        .withStarted(false))));
    }

    private Ruling report(Host host, Optional<String> failure) {
        HostPower power = PowerChanges.power(host);
        Optional<PowerAction> action = power.dueAction(context.now());
        if (action.isEmpty()) {
            return stale(host);
        }
        if (failure.isPresent()) {
            return failure.get().equals(PowerFailure.GONE) && isReplaceable(host)
                    ? deleted(host)
                    : changed(changes.failed(host, action.get(), failure.get()));
        }
        if (action.get() == PowerAction.CREATE) {
            return host.machine().isPresent() ? changed(changes.created(host)) : stale(host);
        }
        if (action.get() == PowerAction.DELETE) {
            // A late call cannot hit the next machine, which has another id and mark.
            return deleted(host);
        }
        if (action.get() == PowerAction.START) {
            return changed(host.with(power.withStarted(true)));
        }
        if (power.permit().filter(PowerPermit::shared).isPresent()) {
            return changed(host.with(power.in(power.state(), power.cause(), context.now(), context.position())
                    .withStarted(true)));
        }
        Host off = changes.off(host, action.get());
        List<Event> events = new ArrayList<>(List.of(PowerChanges.event(off)));
        if (host.isUp() && !off.isUp()) {
            events.addAll(HostSignIns.endByLoss(view, host));
        }
        return new Ruling(new Answer.HostAnswer(off), events);
    }

    /** The loss of a personal desktop needs an administrator, and that of a new clone counts against its template. */
    private boolean isReplaceable(Host host) {
        boolean isOnlyDoubted =
                host.files().unasked() && Protection.fromDeletion(view, host).yieldsToAdministrator();
        return (isOnlyDoubted || Protection.fromDeletion(view, host).yieldsToPool())
                && host.cloned()
                        .filter(clone -> clone.stage() != CloneStage.NEW && !clone.mayBeCreated(context.now()))
                        .isPresent();
    }

    /** Its enrollment is forgotten, so that a rotation of the CA does not wait for it. */
    private Ruling deleted(Host host) {
        List<Event> events = new ArrayList<>();
        for (Session session : view.sessionsOn(host.id())) {
            Session ended =
                    session.with(session.status().ended(EndReason.HOST_REMOVED, context.now()), context.position());
            events.add(new Event.SessionChanged(ended, SessionChange.ENDED));
        }
        Host absent = changes.deleted(host);
        events.add(PowerChanges.event(absent));
        events.addAll(host.isUp() ? HostSignIns.endByLoss(view, host) : List.of());
        view.security()
                .enrollments()
                .of(JoinPurpose.HOST, host.id().value())
                .forEach(enrollment -> events.add(new Event.EnrollmentForgotten(enrollment)));
        return new Ruling(new Answer.HostAnswer(absent), events);
    }

    /** The machine starts, so that its agent can say whose it is. The owner of the former one has no claim to it. */
    private Ruling adopt(AdoptClone command) {
        Optional<Host> known = view.host(command.host());
        Optional<Host> former = known.or(() -> new CloneRecords(view, context.position(), context.now())
                        .forgotten(command.pool(), command.host()))
                .filter(host -> host.isFromTemplate() && host.pool().equals(command.pool()))
                .filter(host -> host.machine().equals(command.gone()))
                .filter(host -> host.cloned().stream().noneMatch(clone -> clone.mayBeCreated(context.now())));
        Optional<TemplateVersion> version =
                view.pool(command.pool()).flatMap(pool -> pool.rollout().inUse().findFirst());
        if (former.isEmpty() || version.isEmpty()) {
            return Ruling.refuse(RefusalReason.STALE_POWER_ORDER, "host", command.host());
        }
        Host host = changes.adopted(former.get(), HostClone.found(version.get(), command.identity()));
        List<Event> events =
                new ArrayList<>(known.isPresent() ? deleted(known.get()).events() : List.of());
        view.bindings().find(host.id()).ifPresent(binding -> events.add(new Event.BindingRemoved(host.id())));
        events.add(known.isPresent() ? PowerChanges.event(host) : new Event.HostChanged(host, HostChange.CREATED));
        return Refusals.machineInUse(view, host.machine(), other -> true)
                .orElseGet(() -> new Ruling(new Answer.HostAnswer(host), events));
    }

    private Ruling markOff(Host host) {
        return changes.needsProbe(host) ? changed(changes.foundOff(host)) : Ruling.answer(new Answer.HostAnswer(host));
    }

    private Ruling review(ReviewPower command) {
        return new Ruling(new Answer.Done(), new PowerReview(view, context.position(), context.now()).events(command));
    }

    /** Refuses to part a host from its machine while that may be stopped: it could get users as another host. */
    public Optional<Ruling> refuseToRelease(Host host) {
        return host.power()
                .filter(power -> power.isGoingDown()
                        || power.mayBeStopped(context.now())
                        || (power.stopRequested() && host.isUp()))
                .map(power -> busy(host));
    }

    /** Refuses another machine for a host, new or present. Stopping a shared one would hit the other host's users. */
    public Optional<Ruling> refuseMachine(HostId id, Optional<Machine> machine) {
        Optional<Host> host = view.host(id);
        if (host.flatMap(known -> known.settings().machine()).equals(machine)) {
            return Optional.empty();
        }
        return host.flatMap(this::refuseToRelease).or(() -> Refusals.machineInUse(view, machine, other -> true));
    }

    private static Ruling changed(Host host) {
        return Ruling.answer(new Answer.HostAnswer(host), PowerChanges.event(host));
    }

    private static Ruling inUse(Host host, String use) {
        return Ruling.refuse(RefusalReason.HOST_IN_USE, "host", host.id(), "use", use);
    }

    private static Ruling busy(Host host) {
        return Ruling.refuse(RefusalReason.HOST_POWER_BUSY, "host", host.id());
    }

    private static Ruling stale(Host host) {
        return Ruling.refuse(RefusalReason.STALE_POWER_ORDER, "host", host.id());
    }
}
