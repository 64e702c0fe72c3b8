package io.usher.core.model.schedule;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.Former;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.Host;
import java.util.List;

/**
 * Maintenance of a pool, once or recurring.
 *
 * @param created position at which it got these settings; distinguishes it from other versions and serves as the etag
 * @param begins earliest start, as log time: that of the change to these settings; the single start, if it had passed
 *     by then; or, where only the steps were changed, a time after the last occurrence that has begun
 */
public record Schedule(
        ScheduleId id, ScheduleSettings settings, LogPosition created, LogTime begins, ScheduleProgress progress)
        implements Former {

    /** Whether an occurrence has begun and has steps or batches left. */
    public boolean isUnderWay() {
        return !progress.occurrence().equals(LogTime.ZERO)
                && !progress.givenUp()
                && (progress.stepsDone() < settings.steps().size()
                        || progress.batch().isPresent());
    }

    /** Whether a batch has had all steps, and its hosts have to come back before the occurrence goes on. */
    public boolean isAwaitingBatch() {
        return isUnderWay() && progress.stepsDone() == settings.steps().size();
    }

    /** Whether the machines of a batch are being started for its first step. */
    public boolean isWaking() {
        return isUnderWay() && progress.batch().filter(ScheduleBatch::waking).isPresent();
    }

    /** Until when they may start: as long as a restart may take. */
    public LogTime wakeDeadline() {
        return progress.start().plus(settings.steps().get(0).offset()).plus(ActionOrder.REBOOT_TIMEOUT);
    }

    /** Until when the hosts of a batch may come back: they have as long as a restart may take. */
    public LogTime batchDeadline() {
        ScheduleStep last = settings.steps().get(settings.steps().size() - 1);
        return progress.start().plus(last.offset()).plus(ActionOrder.REBOOT_TIMEOUT);
    }

    /** Whether a host of the batch is up, and has registered anew if a step restarts it. */
    public boolean isBack(Host host) {
        return host.isUp()
                && settings.steps().stream()
                        .filter(step -> step.action() == ScheduleAction.REBOOT)
                        .allMatch(step ->
                                host.status().since().isAfter(progress.start().plus(step.offset())));
    }

    public Schedule with(ScheduleProgress newProgress) {
        return new Schedule(id, settings, created, begins, newProgress);
    }

    /** Gives up the rest of the current occurrence, except that its hosts are opened again. */
    public Schedule cutShort() {
        if (!isUnderWay()) {
            return this;
        }
        for (int step = settings.steps().size() - 1; step >= progress.stepsDone(); step--) {
            if (settings.steps().get(step).action() == ScheduleAction.ENABLE) {
                return with(progress.upTo(step, false).interrupted());
            }
        }
        return with(progress.aborted(List.of()));
    }
}
