package io.usher.core.model.schedule;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.pool.PoolId;
import java.util.List;
import java.util.Optional;

/**
 * Settings of a schedule. The primary computes the recurrence: the core keeps the text and makes sure that no step runs
 * twice.
 *
 * @param pool whose hosts it maintains
 * @param once single start; empty for a recurring schedule
 * @param recurrence starts as a cron expression, at most 128 characters; empty for a single start
 * @param zone time zone of the recurrence, at most 64 characters
 * @param steps in order of offset, 1 to 16
 * @param belowMinimum whether fewer hosts may stay open than the pool's policy requires; otherwise such a step is given
 *     up
 * @param batchSize how many hosts go through the steps at a time, up to 100; 0 for the whole pool
 */
public record ScheduleSettings(
        PoolId pool,
        Optional<LogTime> once,
        String recurrence,
        String zone,
        List<ScheduleStep> steps,
        boolean belowMinimum,
        @AddedLater(level = 4) int batchSize) {

    private static final int MAX_RECURRENCE = 128;
    private static final int MAX_ZONE = 64;
    private static final int MAX_STEPS = 16;

    public ScheduleSettings {
        Identifier.requireText("recurrence", recurrence, MAX_RECURRENCE);
        Identifier.requireText("zone", zone, MAX_ZONE);
        if (once.isPresent() != recurrence.isEmpty()) {
            throw new IllegalArgumentException("a schedule needs either a start time or a recurrence, not both");
        }
        requireBatchSize(batchSize);
        steps = List.copyOf(steps);
        Range.require("number of steps", steps.size(), 1, MAX_STEPS);
        for (int i = 1; i < steps.size(); i++) {
            if (steps.get(i).offset().compareTo(steps.get(i - 1).offset()) < 0) {
                throw new IllegalArgumentException("steps must be in order of offset, found " + steps);
            }
        }
    }

    /** Settings for the whole pool at once. */
    public ScheduleSettings(
            PoolId pool,
            Optional<LogTime> once,
            String recurrence,
            String zone,
            List<ScheduleStep> steps,
            boolean belowMinimum) {
        this(pool, once, recurrence, zone, steps, belowMinimum, 0);
    }

    /** Throws {@link IllegalArgumentException} when the value is outside its range. */
    public static void requireBatchSize(int batchSize) {
        Range.require("batch size", batchSize, 0, ScheduleBatch.MAX_HOSTS);
    }

    /** Whether it takes a few hosts at a time. */
    public boolean isRolling() {
        return batchSize > 0;
    }

    /** Whether it closes hosts, and may do so only while the pool keeps its minimum of open ones. */
    public boolean isBoundByMinimum() {
        return !belowMinimum && steps.stream().anyMatch(ScheduleStep::closes);
    }

    /** Whether it would close all hosts of a pool with this minimum of open ones. */
    public boolean closesMoreThanAllowed(int minOpenHosts) {
        return minOpenHosts > 0 && !isRolling() && isBoundByMinimum();
    }

    /** Whether it closes hosts that no step of it opens again; a recurring one may do so at its next start. */
    public boolean leavesHostsClosed() {
        List<ScheduleStep> closing = steps.stream().filter(ScheduleStep::closes).toList();
        if (closing.isEmpty()) {
            return false;
        }
        boolean isUntilRestart = closing.stream().allMatch(step -> step.action() == ScheduleAction.DRAIN_UNTIL_RESTART);
        int from = once.isPresent() ? steps.lastIndexOf(closing.get(closing.size() - 1)) : 0;
        return steps.subList(from, steps.size()).stream()
                .map(ScheduleStep::action)
                .noneMatch(action ->
                        action == ScheduleAction.ENABLE || (isUntilRestart && action == ScheduleAction.REBOOT));
    }
}
