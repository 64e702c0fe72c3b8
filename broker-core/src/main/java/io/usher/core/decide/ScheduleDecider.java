package io.usher.core.decide;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.ScheduleAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.DeleteSchedule;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event.ScheduleChanged;
import io.usher.core.event.Event.ScheduleDeleted;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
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

    /** How late a step may disturb users: last night's maintenance must not run in the morning. */
    static final Duration MAX_DELAY = Duration.ofMinutes(15);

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
        Optional<Schedule> schedule = view.schedule(command.id());
        if (schedule.isEmpty()) {
            return notFound(command.id());
        }
        List<Host> closed =
                view.featureLevel().covers(FeatureLevel.CANCELLED_SCHEDULES) ? closedOnlyBy(schedule.get()) : List.of();
        return new Ruling(new Answer.Done(), new LogonDecider(view, context).reopening(closed))
                .with(new ScheduleDeleted(command.id()));
    }

    /** A host does not record which schedule has closed it. One that is about to restart opens by itself. */
    private List<Host> closedOnlyBy(Schedule schedule) {
        List<Schedule> others = view.schedules().stream()
                .filter(other -> !other.id().equals(schedule.id()) && other.isUnderWay())
                .toList();
        return view.hostsOf(schedule.settings().pool()).stream()
                .filter(host -> hasClosed(schedule, host) && others.stream().noneMatch(other -> hasClosed(other, host)))
                .filter(host -> host.settings().logonControl() != LogonControl.DRAIN_UNTIL_RESTART
                        || !view.isToReboot(host.id()))
                .toList();
    }

    private static boolean hasClosed(Schedule schedule, Host host) {
        ScheduleProgress progress = schedule.progress();
        return schedule.isUnderWay()
                && schedule.settings().pool().equals(host.pool())
                && progress.batch()
                        .map(batch -> batch.hosts().contains(host.id()))
                        .orElse(true)
                && schedule.settings().steps().subList(0, progress.stepsDone()).stream()
                        .anyMatch(ScheduleStep::closes);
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
        if (schedule.isWaking()) {
            return view.isAwaitingMachines(schedule, context.now())
                    ? notDue(schedule, schedule.wakeDeadline())
                    : changed(schedule, new ScheduleBatches(view, context).afterWaking(schedule));
        }
        if (!schedule.isAwaitingBatch()) {
            return runStep(schedule, command);
        }
        return view.isBatchOver(schedule, context.now())
                ? changed(schedule, new ScheduleBatches(view, context).afterBatch(schedule))
                : notDue(schedule, schedule.batchDeadline());
    }

    private Ruling runStep(Schedule schedule, RunScheduleStep command) {
        ScheduleStep step = schedule.settings().steps().get(command.step());
        LogTime start = schedule.isUnderWay() ? schedule.progress().start() : command.occurrence();
        LogTime due = start.plus(step.offset());
        if (due.isAfter(context.now())) {
            return notDue(schedule, due);
        }
        ScheduleProgress done = progress(schedule, command);
        if (done.batch().filter(ScheduleBatch::waking).isPresent()) {
            return changed(schedule, done.upTo(0, false));
        }
        if (isTooLate(schedule, start, step)) {
            return changed(schedule, done.interrupted());
        }
        return isFutile(schedule) || new ScheduleBatches(view, context).closesTooMany(schedule.settings(), done)
                ? changed(schedule, done.upTo(0, true))
                : new ScheduleSteps(view, context).carryOut(schedule, step, done);
    }

    private Ruling notDue(Schedule schedule, LogTime due) {
        return Ruling.refuse(
                RefusalReason.STEP_NOT_DUE,
                "schedule",
                schedule.id(),
                "expected",
                due.epochMillis() + " ms",
                "found",
                context.now().epochMillis() + " ms");
    }

    private static Ruling changed(Schedule schedule, ScheduleProgress progress) {
        return ScheduleSteps.changed(schedule.with(progress), List.of());
    }

    private ScheduleProgress progress(Schedule schedule, RunScheduleStep command) {
        if (schedule.isUnderWay()) {
            return schedule.progress().upTo(command.step() + 1, false);
        }
        boolean sparesClosed = view.featureLevel().covers(FeatureLevel.CAUTIOUS_SCHEDULES);
        Optional<ScheduleBatch> batch =
                new ScheduleBatches(view, context).first(schedule.settings(), command.occurrence());
        return new ScheduleProgress(command.occurrence(), 1, false, "", sparesClosed, batch);
    }

    /**
     * Whether the schedule must not close its hosts. Checked before its first step, so that users get no message about
     * a closing that does not happen.
     */
    private boolean isFutile(Schedule schedule) {
        PoolId pool = schedule.settings().pool();
        return !schedule.isUnderWay()
                && view.featureLevel().covers(FeatureLevel.CAUTIOUS_SCHEDULES)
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
    private boolean isTooLate(Schedule schedule, LogTime start, ScheduleStep step) {
        List<ScheduleStep> steps = schedule.settings().steps();
        LogTime last = Stream.concat(Stream.of(step), steps.stream().filter(each -> ENDING.contains(each.action())))
                .map(each -> start.plus(each.offset()))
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

    private static Ruling notFound(ScheduleId id) {
        return Ruling.refuse(RefusalReason.SCHEDULE_NOT_FOUND, "schedule", id);
    }
}
