package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the steps of schedules whose time has come. Finished steps are recorded in the replicated state, and the
 * core refuses to repeat them, so that a step runs once even if this primary dies right after its proposal and the next
 * one proposes it again. Thread-safe.
 */
final class ScheduleRunner extends PeriodicDuty {

    /** How late the first step of an occurrence may be: last night's maintenance must not start in the morning. */
    static final Duration LATEST = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);

    private final NextStarts starts = new NextStarts();
    private volatile Set<LogPosition> unreadable = Set.of();

    ScheduleRunner(PrimaryTerm term, ReplicatedBroker broker) {
        super(term, broker);
    }

    /** The next step of each schedule that is due. Schedules are evaluated outside the lock of the state. */
    @Override
    Supplier<List<RunScheduleStep>> look(BrokerView view, LogTime now) {
        List<Schedule> schedules = view.schedules().stream()
                .filter(schedule -> !schedule.isAwaitingBatch() || view.isBatchOver(schedule, now))
                .filter(schedule -> !view.isAwaitingMachines(schedule, now))
                .toList();
        return () -> due(schedules, now);
    }

    @Override
    boolean answered(Command command, Committed committed) {
        RunScheduleStep step = (RunScheduleStep) command;
        LOG.info("schedule {}, start {}, step {}: {}", step.id(), step.occurrence(), step.step(), committed.reply());
        return false;
    }

    /**
     * A schedule that this broker cannot evaluate, for instance without its time zone data, does not stop the others.
     */
    private List<RunScheduleStep> due(List<Schedule> schedules, LogTime now) {
        List<RunScheduleStep> due = new ArrayList<>();
        Set<LogPosition> failed = new HashSet<>();
        for (Schedule schedule : schedules) {
            try {
                due(schedule, now).ifPresent(due::add);
            } catch (RuntimeException e) {
                failed.add(schedule.created());
                if (!unreadable.contains(schedule.created())) {
                    LOG.warn(
                            "schedule {} does not run while this broker is the primary; correct it, or promote"
                                    + " another broker",
                            schedule.id(),
                            e);
                }
            }
        }
        unreadable = Set.copyOf(failed);
        return due;
    }

    Optional<RunScheduleStep> due(Schedule schedule, LogTime now) {
        if (!schedule.isUnderWay()) {
            return nextStart(schedule, now)
                    .filter(start -> isDue(schedule, 0, start, now))
                    .map(start -> new RunScheduleStep(schedule.id(), schedule.created(), start, 0));
        }
        ScheduleProgress progress = schedule.progress();
        return schedule.isAwaitingBatch() || isDue(schedule, progress.stepsDone(), progress.start(), now)
                ? Optional.of(new RunScheduleStep(
                        schedule.id(), schedule.created(), progress.occurrence(), progress.stepsDone()))
                : Optional.empty();
    }

    private static boolean isDue(Schedule schedule, int step, LogTime start, LogTime now) {
        return !start.plus(schedule.settings().steps().get(step).offset()).isAfter(now);
    }

    private Optional<LogTime> nextStart(Schedule schedule, LogTime now) {
        Duration untilFirstStep = schedule.settings().steps().get(0).offset();
        // A step before the start may have been due when the schedule did not exist, or while the last occurrence was
        // running.
        boolean wasFree = now.isAfter(free(schedule).plus(LATEST));
        Duration latest = untilFirstStep.isNegative() && !wasFree ? LATEST : LATEST.plus(untilFirstStep);
        LogTime earliest = now.plus(latest.negated())
                .max(schedule.begins())
                .max(schedule.progress().occurrence().plus(Duration.ofMillis(1)));
        if (schedule.settings().once().isPresent()) {
            return schedule.settings().once().filter(start -> !earliest.isAfter(start));
        }
        LogTime before = new LogTime(Math.max(0, earliest.epochMillis() - 1));
        return starts.after(schedule.settings(), before);
    }

    /** The time from which another occurrence can begin. */
    private static LogTime free(Schedule schedule) {
        List<ScheduleStep> steps = schedule.settings().steps();
        Duration untilLastStep = steps.get(steps.size() - 1).offset();
        return schedule.begins().max(schedule.progress().occurrence().plus(untilLastStep));
    }
}
