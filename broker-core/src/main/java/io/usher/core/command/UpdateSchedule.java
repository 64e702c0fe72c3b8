package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleSettings;
import java.util.Optional;

/**
 * Replaces the settings of a schedule. Refused while an occurrence is in progress: it would mix steps of both plans.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateSchedule(ScheduleId id, Optional<LogPosition> expected, ScheduleSettings settings)
        implements Command {}
