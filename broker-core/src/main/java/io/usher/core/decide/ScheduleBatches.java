package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Rules of rolling schedules: which hosts come next, and when a run must not go on. */
final class ScheduleBatches {

    private final BrokerView view;
    private final CommandContext context;

    ScheduleBatches(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /**
     * Empty unless the schedule is rolling. A late start moves all steps, so that hosts keep their time to come back.
     */
    Optional<ScheduleBatch> first(ScheduleSettings settings, LogTime occurrence) {
        if (!settings.isRolling()) {
            return Optional.empty();
        }
        Duration offset = settings.steps().get(0).offset();
        LogTime start = occurrence.max(
                offset.isNegative() ? context.now() : context.now().plus(offset.negated()));
        return Optional.of(new ScheduleBatch(1, hostsAfter(settings, List.of()), start, false));
    }

    /** The progress once the wait for a batch is over: the next batch, the end of the run, or its abortion. */
    ScheduleProgress afterBatch(Schedule schedule) {
        ScheduleProgress progress = schedule.progress();
        ScheduleBatch batch = progress.batch().orElseThrow();
        List<HostId> missing = view.awaitedHosts(schedule);
        List<HostId> next = hostsAfter(schedule.settings(), batch.hosts());
        if (!batch.interrupted() && missing.isEmpty() && next.isEmpty()) {
            return progress.with(Optional.empty());
        }
        boolean wasDown = context.now().isAfter(schedule.batchDeadline().plus(ScheduleDecider.MAX_DELAY));
        if (batch.interrupted() || wasDown) {
            return progress.aborted(List.of());
        }
        if (!missing.isEmpty()) {
            return progress.aborted(missing);
        }
        // The first step of the next batch is due at once.
        LogTime start =
                context.now().plus(schedule.settings().steps().get(0).offset().negated());
        return progress.upTo(0, false).with(Optional.of(new ScheduleBatch(batch.number() + 1, next, start, false)));
    }

    /**
     * Whether a batch begins that would leave too few hosts open. Checked before its first step, so that users get no
     * message about a closing that does not happen.
     *
     * @param done the progress if the step is completed
     */
    boolean closesTooMany(ScheduleSettings settings, ScheduleProgress done) {
        return done.batch()
                .filter(batch -> done.stepsDone() == 1 && settings.isBoundByMinimum())
                .map(batch -> view.hostsOf(settings.pool(), batch))
                .flatMap(hosts ->
                        new LogonDecider(view, context).refuseToClose(settings.pool(), hosts, LogonControl.DRAIN))
                .isPresent();
    }

    /** Lost hosts are passed over: one that has been off for weeks would abort every run. */
    private List<HostId> hostsAfter(ScheduleSettings settings, List<HostId> previous) {
        return view.hostsOf(settings.pool()).stream()
                .filter(Host::isUp)
                .map(Host::id)
                .filter(id -> previous.isEmpty() || id.compareTo(previous.get(previous.size() - 1)) > 0)
                .limit(settings.batchSize())
                .toList();
    }
}
