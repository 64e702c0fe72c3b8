package io.usher.core.decide;

import io.usher.core.command.Answer.ScheduleAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.DeleteSchedule;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ScheduleChanged;
import io.usher.core.event.Event.ScheduleDeleted;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules of schedules: each step of an occurrence runs once, in order, and not before its time. */
final class ScheduleDecider {

    static final CommandTable<ScheduleDecider> COMMANDS = CommandTable.of(ScheduleDecider::new)
            .on(CreateSchedule.class, ScheduleDecider::create)
            .on(DeleteSchedule.class, ScheduleDecider::delete)
            .on(RunScheduleStep.class, ScheduleDecider::run)
            .on(UpdateSchedule.class, ScheduleDecider::update);

    /** Sessions that one command ends at feature level 1; at higher levels {@link ActionDecider#MAX_AT_ONCE}. */
    private static final int MAX_ENDED_AT_FIRST_LEVEL = 5_000;

    /** How late a step may disturb users: last night's maintenance must not run in the morning. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(15);

    private static final List<ScheduleAction> ENDING =
            List.of(ScheduleAction.LOG_OFF, ScheduleAction.RESET, ScheduleAction.REBOOT);

    private final BrokerView view;
    private final CommandContext context;

    ScheduleDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling create(CreateSchedule command) {
        if (view.schedule(command.id()).isPresent()) {
            return Ruling.refuse(RefusalReason.SCHEDULE_EXISTS, "schedule", command.id());
        }
        if (view.schedules().size() >= Limits.SCHEDULES) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "schedules", "bound", Limits.SCHEDULES);
        }
        PoolId pool = command.settings().pool();
        if (view.pool(pool).isEmpty()) {
            return PoolDecider.notFound(pool);
        }
        Schedule schedule = new Schedule(
                command.id(),
                command.settings(),
                context.position(),
                new ScheduleBeginning(view, context).of(command.settings()),
                ScheduleProgress.NONE);
        return Ruling.answer(new ScheduleAnswer(schedule), new ScheduleChanged(schedule));
    }

    /** The changed schedule is another plan: steps that were proposed for the old one are void. */
    private Ruling update(UpdateSchedule command) {
        Optional<Schedule> found = view.schedule(command.id());
        if (found.isEmpty()) {
            return notFound(command.id());
        }
        return Etag.refuseUnless(command.expected(), found.get().created()).orElseGet(() -> replace(command));
    }

    private Ruling replace(UpdateSchedule command) {
        Schedule before = view.schedule(command.id()).orElseThrow();
        if (before.isUnderWay()) {
            return Ruling.refuse(
                    RefusalReason.SCHEDULE_UNDER_WAY,
                    "schedule",
                    before.id(),
                    "steps",
                    before.progress().stepsDone() + " of "
                            + before.settings().steps().size());
        }
        PoolId pool = command.settings().pool();
        if (view.pool(pool).isEmpty()) {
            return PoolDecider.notFound(pool);
        }
        LogTime begins = new ScheduleBeginning(view, context).ofChanged(before, command.settings());
        Schedule schedule =
                new Schedule(command.id(), command.settings(), context.position(), begins, ScheduleProgress.NONE);
        return Ruling.answer(new ScheduleAnswer(schedule), new ScheduleChanged(schedule));
    }

    private Ruling delete(DeleteSchedule command) {
        return view.schedule(command.id()).isEmpty()
                ? notFound(command.id())
                : Ruling.done(new ScheduleDeleted(command.id()));
    }

    private Ruling run(RunScheduleStep command) {
        Optional<Schedule> found = view.schedule(command.id())
                .filter(schedule -> schedule.created().equals(command.created()));
        if (found.isEmpty()) {
            return notFound(command.id());
        }
        Schedule schedule = found.get();
        if (!isNext(schedule, command)) {
            return Ruling.refuse(
                    RefusalReason.STEP_NOT_NEXT,
                    "schedule",
                    schedule.id(),
                    "occurrence",
                    command.occurrence().epochMillis() + " ms",
                    "step",
                    command.step());
        }
        ScheduleStep step = schedule.settings().steps().get(command.step());
        LogTime due = command.occurrence().plus(step.offset());
        if (due.isAfter(context.now())) {
            return Ruling.refuse(
                    RefusalReason.STEP_NOT_DUE,
                    "schedule",
                    schedule.id(),
                    "expected",
                    due.epochMillis() + " ms",
                    "found",
                    context.now().epochMillis() + " ms");
        }
        ScheduleProgress done = progress(schedule, command);
        if (isTooLate(schedule, command.occurrence(), step)) {
            return changed(schedule.with(done), List.of());
        }
        return isFutile(schedule)
                ? changed(schedule.with(done.upTo(0, true)), List.of())
                : carryOut(schedule, step, done);
    }

    private ScheduleProgress progress(Schedule schedule, RunScheduleStep command) {
        boolean sparesClosed = schedule.isUnderWay()
                ? schedule.progress().sparesClosed()
                : view.featureLevel().covers(FeatureLevel.THIRD);
        return new ScheduleProgress(command.occurrence(), command.step() + 1, false, "", sparesClosed);
    }

    /**
     * Whether the schedule must not close its hosts. Checked before its first step, so that users get no message about
     * a closing that does not happen.
     */
    private boolean isFutile(Schedule schedule) {
        PoolId pool = schedule.settings().pool();
        return !schedule.isUnderWay()
                && view.featureLevel().covers(FeatureLevel.THIRD)
                && schedule.settings()
                        .closesMoreThanAllowed(
                                view.pool(pool).orElseThrow().settings().minOpenHosts())
                && view.hostsOf(pool).stream().anyMatch(Host::isOpen);
    }

    /**
     * Whether the step would disturb users too late, after an outage in the middle of the schedule. Steps that open and
     * close hosts still run, so that no host stays closed. As long as a later step ends sessions in time, the steps
     * before it run, too: users must get a warning before their sessions end.
     */
    private boolean isTooLate(Schedule schedule, LogTime occurrence, ScheduleStep step) {
        List<ScheduleStep> steps = schedule.settings().steps();
        LogTime last = Stream.concat(Stream.of(step), steps.stream().filter(each -> ENDING.contains(each.action())))
                .map(each -> occurrence.plus(each.offset()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        boolean isDisturbing = step.action() == ScheduleAction.MESSAGE || ENDING.contains(step.action());
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && schedule.isUnderWay()
                && context.now().isAfter(last.max(schedule.begins()).plus(MAX_DELAY))
                && isDisturbing
                && !isOpenedByRestart(steps);
    }

    /**
     * Whether only a restart opens the hosts again. Such a schedule runs however late: hosts that did not restart would
     * refuse new users for the whole day.
     */
    private static boolean isOpenedByRestart(List<ScheduleStep> steps) {
        List<ScheduleAction> actions = steps.stream().map(ScheduleStep::action).toList();
        return actions.lastIndexOf(ScheduleAction.DRAIN_UNTIL_RESTART) > actions.lastIndexOf(ScheduleAction.ENABLE);
    }

    /** The next step of the current occurrence, otherwise the first one of a later occurrence. */
    private static boolean isNext(Schedule schedule, RunScheduleStep command) {
        ScheduleProgress progress = schedule.progress();
        if (schedule.isUnderWay()) {
            return command.occurrence().equals(progress.occurrence()) && command.step() == progress.stepsDone();
        }
        ScheduleSettings settings = schedule.settings();
        boolean isPlanned = settings.once().isEmpty() || settings.once().get().equals(command.occurrence());
        return command.step() == 0
                && isPlanned
                && command.occurrence().isAfter(progress.occurrence())
                && !schedule.begins().isAfter(command.occurrence());
    }

    private Ruling carryOut(Schedule schedule, ScheduleStep step, ScheduleProgress done) {
        return switch (step.action()) {
            case DRAIN -> control(schedule, LogonControl.DRAIN, done);
            case DRAIN_UNTIL_RESTART -> control(schedule, LogonControl.DRAIN_UNTIL_RESTART, done);
            case DISABLE -> control(schedule, LogonControl.DISABLED, done);
            case ENABLE -> enable(schedule, done);
            case LOG_OFF -> end(schedule, ActionKind.LOG_OFF, done);
            case RESET -> end(schedule, ActionKind.RESET, done);
            case MESSAGE -> message(schedule, step, done);
            case REBOOT -> reboot(schedule, done);
        };
    }

    private Ruling control(Schedule schedule, LogonControl control, ScheduleProgress done) {
        LogonDecider logons = new LogonDecider(view, context);
        PoolId pool = schedule.settings().pool();
        List<Host> hosts = view.hostsOf(pool).stream()
                .filter(host -> control != LogonControl.DRAIN_UNTIL_RESTART || !isDrainedByHand(host, schedule, done))
                .toList();
        boolean tooFew = !schedule.settings().belowMinimum()
                && logons.refuseToClose(pool, hosts, control).isPresent();
        if (tooFew) {
            return changed(schedule.with(done.upTo(done.stepsDone() - 1, true)), List.of());
        }
        return changed(
                schedule.with(done),
                done.sparesClosed() ? logons.closing(hosts, control) : logons.changesOf(hosts, control));
    }

    /** An administrator who drained the host decides when it opens again; a restart would open it. */
    private boolean isDrainedByHand(Host host, Schedule schedule, ScheduleProgress done) {
        if (done.sparesClosed()) {
            return host.settings().logonControl() == LogonControl.DRAIN
                    && host.closedFrom().isEmpty();
        }
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && host.settings().logonControl() == LogonControl.DRAIN
                && schedule.settings().steps().subList(0, done.stepsDone()).stream()
                        .noneMatch(step -> step.action() == ScheduleAction.DRAIN);
    }

    /** Lets users in again where the schedule has closed hosts; a schedule that only opens hosts opens all. */
    private Ruling enable(Schedule schedule, ScheduleProgress done) {
        LogonDecider logons = new LogonDecider(view, context);
        List<ScheduleStep> before = schedule.settings().steps().subList(0, done.stepsDone() - 1);
        List<Host> all = List.copyOf(view.hostsOf(schedule.settings().pool()));
        if (done.sparesClosed() && before.stream().anyMatch(ScheduleStep::closes)) {
            return changed(schedule.with(done), logons.reopening(all));
        }
        boolean leavesDisabled = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) && hasOnlyDrained(before);
        List<Host> hosts = all.stream()
                .filter(host -> !leavesDisabled || host.settings().logonControl() != LogonControl.DISABLED)
                .toList();
        return changed(schedule.with(done), logons.changesOf(hosts, LogonControl.ENABLED));
    }

    /**
     * Whether these steps drained hosts and disabled none: a disabled host was then disabled by an administrator,
     * perhaps for repair.
     */
    private static boolean hasOnlyDrained(List<ScheduleStep> before) {
        List<ScheduleAction> actions = before.stream().map(ScheduleStep::action).toList();
        return !actions.contains(ScheduleAction.DISABLE)
                && (actions.contains(ScheduleAction.DRAIN) || actions.contains(ScheduleAction.DRAIN_UNTIL_RESTART));
    }

    private Ruling end(Schedule schedule, ActionKind kind, ScheduleProgress done) {
        if (view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return endWithActions(schedule, kind, done);
        }
        List<Event> orders = sessions(schedule)
                .flatMap(session -> SessionDecider.end(session, kind, context).stream())
                .limit(MAX_ENDED_AT_FIRST_LEVEL)
                .toList();
        return changed(schedule.with(orders.size() == MAX_ENDED_AT_FIRST_LEVEL ? unfinished(done, "") : done), orders);
    }

    /**
     * Each session gets an action of its own, which records the result; where there is no room for one, an order
     * without it. Sessions of a lost host end at once and take no room: the host receives the orders when it is back.
     */
    private Ruling endWithActions(Schedule schedule, ActionKind kind, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        List<Session> there = sessions(schedule)
                .filter(session -> ActionDecider.isPossible(session, kind))
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        List<Event> unnoted = new ArrayList<>();
        for (Session session : there) {
            if (session.state() == SessionState.LOST || actions.hasRoom(session.host())) {
                actions.orderOneOfMany(session, ActionOrder.of(kind));
            } else {
                // Action ids count up from 1, and the two ranges together fit into the available ids.
                LogPosition name = context.position().derived(LogPosition.MAX_COMMANDS - unnoted.size());
                SessionDecider.end(session, new SessionAction(kind, name), context)
                        .ifPresent(unnoted::add);
            }
        }
        boolean isFull = there.size() == ActionDecider.MAX_AT_ONCE;
        return changed(
                schedule.with(isFull ? unfinished(done, "") : done),
                Stream.concat(actions.events().stream(), unnoted.stream()).toList());
    }

    /** In order of id, so that each session gets the message once however many commands it takes. */
    private Ruling message(Schedule schedule, ScheduleStep step, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        ActionOrder order = new ActionOrder(ActionKind.MESSAGE, step.title(), step.text(), ActionOrder.DEFAULT_TIMEOUT);
        Optional<SessionId> reached = Optional.of(schedule.progress().reached())
                .filter(text -> !text.isEmpty())
                .map(SessionId::parse);
        List<Session> readers = sessions(schedule)
                .filter(session -> ActionDecider.isPossible(session, ActionKind.MESSAGE))
                .filter(session ->
                        reached.map(id -> session.id().compareTo(id) > 0).orElse(true))
                .sorted(Comparator.comparing(Session::id))
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        readers.stream()
                .filter(session -> actions.hasRoom(session.host()))
                .forEach(session -> actions.orderOneOfMany(session, order));
        boolean isFull = readers.size() == ActionDecider.MAX_AT_ONCE;
        ScheduleProgress next =
                isFull ? unfinished(done, readers.get(readers.size() - 1).id().toString()) : done;
        return changed(schedule.with(next), actions.events());
    }

    private Ruling reboot(Schedule schedule, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        ActionOrder order = new ActionOrder(ActionKind.REBOOT, "", "", ActionOrder.REBOOT_TIMEOUT);
        String reached = schedule.progress().reached();
        List<Host> hosts = view.hostsOf(schedule.settings().pool()).stream()
                .filter(host -> host.id().value().compareTo(reached) > 0)
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        List<Host> unasked = new ArrayList<>();
        for (Host host : hosts) {
            if (actions.mayReboot(host) && actions.hasRoom(host.id())) {
                actions.reboot(host, order);
            } else if (host.settings().logonControl() == LogonControl.DRAIN_UNTIL_RESTART && !isToReboot(host)) {
                unasked.add(host);
            }
        }
        boolean isFull = hosts.size() == ActionDecider.MAX_AT_ONCE;
        ScheduleProgress next =
                isFull ? unfinished(done, hosts.get(hosts.size() - 1).id().value()) : done;
        // These hosts cannot be restarted, and would wait for it.
        List<Event> opened = new LogonDecider(view, context).reopening(unasked);
        return changed(
                schedule.with(next),
                Stream.concat(actions.events().stream(), opened.stream()).toList());
    }

    private boolean isToReboot(Host host) {
        return view.pendingActionsOn(host.id()).stream().anyMatch(action -> action.kind() == ActionKind.REBOOT);
    }

    private Stream<Session> sessions(Schedule schedule) {
        return view.hostsOf(schedule.settings().pool()).stream().flatMap(host -> view.sessionsOn(host.id()).stream());
    }

    /** The step is too large for one command. */
    private static ScheduleProgress unfinished(ScheduleProgress done, String reached) {
        return done.upTo(done.stepsDone() - 1, false).reaching(reached);
    }

    private static Ruling changed(Schedule schedule, List<Event> events) {
        List<Event> all = new ArrayList<>(events);
        all.add(new ScheduleChanged(schedule));
        return new Ruling(new ScheduleAnswer(schedule), all);
    }

    private static Ruling notFound(ScheduleId id) {
        return Ruling.refuse(RefusalReason.SCHEDULE_NOT_FOUND, "schedule", id);
    }
}
