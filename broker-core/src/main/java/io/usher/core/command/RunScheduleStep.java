package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.schedule.ScheduleId;

/**
 * Executes the next step of a schedule. Proposed by the primary, which computes the recurrence; refused for a finished
 * step, so that each runs once even if the primary changes.
 *
 * @param created which schedule of that id is meant
 * @param occurrence when the occurrence starts
 * @param step index of the step, from 0; the number of steps ends the wait for a batch of a rolling schedule
 */
public record RunScheduleStep(ScheduleId id, LogPosition created, LogTime occurrence, int step) implements Command {

    /** A finished step is refused. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
