package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.state.BrokerView;
import java.time.Duration;

/** Computes the earliest start of a new or changed schedule. */
final class ScheduleBeginning {

    private final BrokerView view;
    private final CommandContext context;

    ScheduleBeginning(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    LogTime ofChanged(Schedule before, ScheduleSettings settings) {
        boolean isSameTime =
                view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) && startsAlike(before.settings(), settings);
        return isSameTime ? beginsAfter(before, settings) : of(settings);
    }

    private static boolean startsAlike(ScheduleSettings before, ScheduleSettings after) {
        boolean recursAlike =
                before.recurrence().equals(after.recurrence()) && before.zone().equals(after.zone());
        return before.once().equals(after.once()) && (after.once().isPresent() || recursAlike);
    }

    /**
     * An occurrence that has begun is not repeated, and one whose first step was not due yet still comes. So does one
     * that has only run a step before its start: a second message is better than missing maintenance.
     */
    private LogTime beginsAfter(Schedule before, ScheduleSettings settings) {
        LogTime latest = before.progress().occurrence();
        LogTime unbegun = before.begins().max(latest.plus(Duration.ofMillis(1)));
        boolean isForOthers = !before.settings().pool().equals(settings.pool());
        if (latest.isAfter(context.now()) || (isForOthers && unbegun.isAfter(context.now()))) {
            return of(settings);
        }
        // The primary has to know since when the schedule has such a step, for it may be late from the beginning.
        boolean isBeforeStart = settings.steps().get(0).offset().isNegative();
        return isBeforeStart ? unbegun.max(of(settings)) : unbegun;
    }

    /** A start in the past means at once; the primary skips an occurrence that is too late. */
    LogTime of(ScheduleSettings settings) {
        return settings.once()
                .filter(start -> context.now().isAfter(start))
                .filter(start -> view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS))
                .orElse(context.now());
    }
}
