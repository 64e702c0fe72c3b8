package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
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
        return Optional.of(batch(settings, 1, hostsAfter(settings, List.of()), start));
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
        return nextBatch(schedule, next);
    }

    /** The progress once the wait for machines is over. Those that did not start are skipped, like lost hosts. */
    ScheduleProgress afterWaking(Schedule schedule) {
        ScheduleSettings settings = schedule.settings();
        ScheduleProgress progress = schedule.progress();
        ScheduleProgress skipped = progress.upTo(settings.steps().size(), false);
        if (context.now().isAfter(schedule.wakeDeadline().plus(ScheduleDecider.MAX_DELAY))) {
            return skipped.aborted(List.of());
        }
        ScheduleBatch batch = progress.batch().orElseThrow();
        List<HostId> awake = view.hostsOf(settings.pool(), batch).stream()
                .filter(Host::isReady)
                .map(Host::id)
                .toList();
        if (!awake.isEmpty()) {
            return progress.with(
                    Optional.of(new ScheduleBatch(batch.number(), awake, immediateStart(settings), false, false)));
        }
        List<HostId> next = hostsAfter(settings, batch.hosts());
        return next.isEmpty() ? skipped.with(Optional.empty()) : nextBatch(schedule, next);
    }

    private ScheduleProgress nextBatch(Schedule schedule, List<HostId> hosts) {
        ScheduleSettings settings = schedule.settings();
        int number = schedule.progress().batch().orElseThrow().number() + 1;
        return schedule.progress()
                .upTo(0, false)
                .with(Optional.of(batch(settings, number, hosts, immediateStart(settings))));
    }

    /** The start at which the first step is due at once. */
    private LogTime immediateStart(ScheduleSettings settings) {
        return context.now().plus(settings.steps().get(0).offset().negated());
    }

    private ScheduleBatch batch(ScheduleSettings settings, int number, List<HostId> hosts, LogTime start) {
        boolean waking =
                hosts.stream().anyMatch(id -> isToWake(settings, view.host(id).orElseThrow()));
        return new ScheduleBatch(number, hosts, start, false, waking);
    }

    /** A message alone is no reason to start a machine, and a reset or deletion would discard the updates. */
    private boolean isToWake(ScheduleSettings settings, Host host) {
        return view.featureLevel().covers(FeatureLevel.REVISED_POWER)
                && host.powerState() != PowerState.ON
                && host.powerState() != PowerState.FAILED
                && (!host.isFromTemplate() || host.isPersonal())
                && host.settings().logonControl() == LogonControl.ENABLED
                && settings.steps().stream().anyMatch(step -> step.closes() || step.action() == ScheduleAction.REBOOT)
                && !view.pool(host.pool())
                        .orElseThrow()
                        .settings()
                        .powerPolicy()
                        .resetAfterLogOff();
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
                .filter(host -> host.isUp() || isToWake(settings, host))
                .map(Host::id)
                .filter(id -> previous.isEmpty() || id.compareTo(previous.get(previous.size() - 1)) > 0)
                .limit(settings.batchSize())
                .toList();
    }
}
