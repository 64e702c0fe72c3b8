package io.usher.node.api.mapping;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.node.primary.CronDayWarning;
import io.usher.node.primary.Recurrence;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Computes the next starts of a schedule, and the reasons that will keep it from working.
 *
 * @param now log time
 * @param minOpenHosts how many hosts of its pool have to stay open
 * @param openHosts how many are open; counted only where there is a minimum
 */
public record ScheduleOutlook(LogTime now, int minOpenHosts, int openHosts) {

    private static final int STARTS = 3;
    /** How late its first step may be. */
    private static final Duration LATEST = Duration.ofMinutes(15);

    /** Returns a schedule with its next starts and warnings. */
    public Schedule of(io.usher.core.model.schedule.Schedule schedule) {
        Schedule proto = ScheduleMapping.toProto(schedule);
        List<String> warnings = new ArrayList<>();
        List<Timestamp> starts = List.of();
        try {
            starts = starts(proto, schedule.settings());
            if (starts.isEmpty() && schedule.settings().once().isEmpty()) {
                warnings.add("it never starts: no month has such a day");
            }
        } catch (IllegalArgumentException e) {
            warnings.add("it does not start while this broker is the primary: " + e.getMessage());
        }
        warnings.addAll(hindrances(schedule));
        return proto.toBuilder()
                .addAllNextStartTimes(starts)
                .addAllWarnings(warnings)
                .build();
    }

    /** Returns the same after a schedule was written, with warnings about likely mistakes. */
    public Schedule ofNew(io.usher.core.model.schedule.Schedule schedule) {
        Schedule.Builder proto = of(schedule).toBuilder();
        ScheduleSettings settings = schedule.settings();
        if (settings.once().isEmpty()) {
            CronDayWarning.warning(settings.recurrence()).ifPresent(proto::addWarnings);
        }
        if (settings.leavesHostsClosed()) {
            proto.addWarnings("none of its steps reopens the hosts that it closes: they stay closed until another"
                    + " schedule or 'usher pool enable " + settings.pool() + "' opens them");
        }
        return proto.build();
    }

    private List<String> hindrances(io.usher.core.model.schedule.Schedule schedule) {
        List<String> found = new ArrayList<>();
        ScheduleSettings settings = schedule.settings();
        if (schedule.progress().givenUp()) {
            found.add("its latest run was aborted "
                    + abortion(schedule.progress(), settings.steps().size()));
        }
        boolean isBatchTooLarge =
                settings.isRolling() && openHosts > 0 && openHosts - settings.batchSize() < minOpenHosts;
        if (isBatchTooLarge && settings.isBoundByMinimum() && !schedule.isUnderWay()) {
            found.add("a batch of " + settings.batchSize() + " would abort its run: " + minOpenHosts + " of the "
                    + openHosts + " open hosts of pool " + settings.pool() + " have to stay open; use a smaller"
                    + " --batch-size, or --allow-below-minimum");
        }
        if (settings.closesMoreThanAllowed(minOpenHosts)) {
            found.add("it does nothing: it would close all hosts of pool " + settings.pool() + ", where "
                    + minOpenHosts + " have to stay open; allow it with 'usher schedule update " + schedule.id()
                    + " --allow-below-minimum'");
        }
        return found;
    }

    private static String abortion(ScheduleProgress progress, int steps) {
        String where = progress.batch()
                .map(batch -> "in batch " + batch.number() + " ")
                .orElse("");
        if (progress.stepsDone() < steps || progress.batch().isEmpty()) {
            return where + "after " + progress.stepsDone() + " of " + Plural.of(steps, "step")
                    + ": too few hosts would have stayed open, or the site was restored from a backup";
        }
        ScheduleBatch batch = progress.batch().get();
        String missing = batch.hosts().stream().map(HostId::value).collect(Collectors.joining(", "));
        return "after batch " + batch.number() + ": "
                + (missing.isEmpty()
                        ? "the site was down, or was restored from a backup"
                        : missing + " did not come back in time; see 'usher host list' and 'usher action list'");
    }

    private List<Timestamp> starts(Schedule schedule, ScheduleSettings settings) {
        if (schedule.hasStartTime()) {
            boolean isBegun = schedule.hasLatestStartTime()
                    && Timestamps.compare(schedule.getLatestStartTime(), schedule.getStartTime()) >= 0;
            return isBegun || hasPassed(settings, now) ? List.of() : List.of(schedule.getStartTime());
        }
        LogTime latest = Times.time(schedule.getLatestStartTime());
        return Recurrence.parse(schedule.getRecurrence(), schedule.getTimeZone()).next(now.max(latest), STARTS).stream()
                .map(Times::of)
                .toList();
    }

    /** Whether it has a single start, for whose first step it is too late. */
    public static boolean hasPassed(ScheduleSettings settings, LogTime now) {
        Duration untilFirstStep = settings.steps().getFirst().offset();
        Duration max = untilFirstStep.isNegative() ? LATEST : LATEST.plus(untilFirstStep);
        return settings.once().filter(start -> now.isAfter(start.plus(max))).isPresent();
    }
}
