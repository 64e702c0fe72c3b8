package io.usher.core.command;

import io.usher.core.model.schedule.ScheduleId;

/** Removes a schedule. The effects of its steps stay. */
public record DeleteSchedule(ScheduleId id) implements Command {}
