package io.usher.core.model.schedule;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a schedule.
 *
 * @param occurrence start of the latest occurrence that has begun; 0 before the first
 * @param stepsDone number of its finished steps
 * @param givenUp whether its remaining steps were given up, because too few hosts would have stayed open or the site
 *     was founded anew
 * @param reached the last session or host that the next step has processed, where it is too large for one command;
 *     empty otherwise
 * @param sparesClosed whether hosts that an administrator had closed stay closed when the schedule opens the pool: true
 *     for occurrences that began at the third feature level
 * @param batch of a rolling schedule, to which the steps refer; empty for others, and after the last batch came back
 */
public record ScheduleProgress(
        LogTime occurrence,
        int stepsDone,
        boolean givenUp,
        String reached,
        @AddedLater(level = 3) boolean sparesClosed,
        @AddedLater(level = 4) Optional<ScheduleBatch> batch) {

    /** No occurrence has begun yet. */
    public static final ScheduleProgress NONE = new ScheduleProgress(LogTime.ZERO, 0, false);

    /** Progress without a partly executed step. */
    public ScheduleProgress(LogTime occurrence, int stepsDone, boolean givenUp) {
        this(occurrence, stepsDone, givenUp, "", false, Optional.empty());
    }

    /** The same occurrence with this number of finished steps. */
    public ScheduleProgress upTo(int newStepsDone, boolean isGivenUp) {
        return new ScheduleProgress(occurrence, newStepsDone, isGivenUp, "", sparesClosed, batch);
    }

    /** The same with a step that was executed up to this session or host, because it is too large for one command. */
    public ScheduleProgress reaching(String newReached) {
        return new ScheduleProgress(occurrence, stepsDone, givenUp, newReached, sparesClosed, batch);
    }

    public ScheduleProgress with(Optional<ScheduleBatch> newBatch) {
        return new ScheduleProgress(occurrence, stepsDone, givenUp, reached, sparesClosed, newBatch);
    }

    /** The same after steps were left out: a rolling schedule does not go on to other hosts. */
    public ScheduleProgress interrupted() {
        return with(batch.map(ScheduleBatch::asInterrupted));
    }

    /**
     * Gives up the rest of the occurrence.
     *
     * @param missing hosts of the batch that did not come back, if that is the reason
     */
    public ScheduleProgress aborted(List<HostId> missing) {
        return upTo(stepsDone, true).with(batch.map(current -> current.with(missing)));
    }

    /** The time from which the offsets of the steps count. */
    public LogTime start() {
        return batch.map(ScheduleBatch::start).orElse(occurrence);
    }
}
