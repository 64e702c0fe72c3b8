package io.usher.node.replication.codec;

import static io.usher.node.replication.codec.ModelSamples.at;

import io.usher.core.model.LogTime;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A schedule with no field at its default. */
final class ScheduleSamples {

    static final Schedule SCHEDULE = new Schedule(
            new ScheduleId("night"),
            new ScheduleSettings(
                    ModelSamples.POOL.id(),
                    Optional.empty(),
                    "0 2 * * *",
                    "Europe/Berlin",
                    List.of(
                            new ScheduleStep(
                                    Duration.ofMillis(-600_001), ScheduleAction.MESSAGE, "Tonight", "We close."),
                            new ScheduleStep(Duration.ofMillis(7), ScheduleAction.LOG_OFF),
                            new ScheduleStep(Duration.ofHours(2), ScheduleAction.ENABLE)),
                    true),
            at(17, 4),
            new LogTime(1_700_000_000_007L),
            new ScheduleProgress(new LogTime(1_700_000_000_008L), 1, true, "s-17-3", true));

    private ScheduleSamples() {}
}
