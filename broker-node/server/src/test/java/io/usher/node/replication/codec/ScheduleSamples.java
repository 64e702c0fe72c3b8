package io.usher.node.replication.codec;

import static io.usher.node.replication.codec.ModelSamples.at;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Schedules that between them have no field at its default. */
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
            new ScheduleProgress(new LogTime(1_700_000_000_008L), 1, true, "s-17-3", true, Optional.empty()));

    static final Schedule ROLLING = new Schedule(
            new ScheduleId("patch"),
            new ScheduleSettings(
                    ModelSamples.POOL.id(),
                    Optional.empty(),
                    "0 1 * * 0",
                    "UTC",
                    SCHEDULE.settings().steps(),
                    false,
                    2),
            at(17, 5),
            SCHEDULE.begins(),
            SCHEDULE.progress()
                    .with(Optional.of(new ScheduleBatch(
                            3,
                            List.of(new HostId("h5"), new HostId("h6")),
                            new LogTime(1_700_000_000_009L),
                            true,
                            true))));

    private ScheduleSamples() {}
}
