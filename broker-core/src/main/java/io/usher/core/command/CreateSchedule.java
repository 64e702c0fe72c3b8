package io.usher.core.command;

import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleSettings;

/** Adds a maintenance schedule. Refused when the id is taken. */
public record CreateSchedule(ScheduleId id, ScheduleSettings settings) implements Command {}
