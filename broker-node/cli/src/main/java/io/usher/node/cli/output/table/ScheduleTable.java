package io.usher.node.cli.output.table;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Schedules in tables. */
public final class ScheduleTable {
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm", Locale.ROOT);

    private static final TableLayout<Schedule> VIEW = new TableLayout<>(
            Schedule::getName,
            List.of(
                    Column.of("NAME", schedule -> Wording.id(schedule.getName())),
                    Column.of("POOL", schedule -> Wording.id(schedule.getPool())),
                    Column.of("STARTS", ScheduleTable::starts),
                    Column.of("STEPS", ScheduleTable::steps),
                    Column.of("LATEST", schedule -> Wording.time(schedule.getLatestStartTime())),
                    Column.of("DONE", ScheduleTable::done),
                    Column.of("NEXT", ScheduleTable::next),
                    Column.wide("MESSAGES", ScheduleTable::messages),
                    Column.wide("ETAG", Schedule::getEtag),
                    Column.wide("BELOW-MINIMUM", schedule -> schedule.getAllowBelowMinimum() ? "yes" : "no"),
                    Column.wide(
                            "BATCH-SIZE",
                            schedule ->
                                    schedule.getBatchSize() == 0 ? "all" : Integer.toString(schedule.getBatchSize())),
                    Column.wide("WARNINGS", schedule -> warnings(schedule))));

    private ScheduleTable() {}

    public static TableLayout<Schedule> view() {
        return VIEW;
    }

    private static String starts(Schedule schedule) {
        String zone = schedule.getTimeZone().isEmpty() ? "UTC" : schedule.getTimeZone();
        return schedule.hasStartTime() ? Wording.time(schedule.getStartTime()) : schedule.getRecurrence() + " " + zone;
    }

    /** The next starts in the schedule's time zone, with the weekday, which makes mistakes easy to spot. */
    public static String next(Schedule schedule) {
        if (schedule.getNextStartTimesCount() == 0) {
            return schedule.hasLatestStartTime() ? "-" : "never";
        }
        ZoneId zone = zone(schedule.getTimeZone());
        return schedule.getNextStartTimesList().stream()
                .map(time -> Instant.ofEpochMilli(Timestamps.toMillis(time))
                        .atZone(zone)
                        .format(SHOWN))
                .collect(Collectors.joining(", ", "", " " + zone));
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name.isEmpty() ? "UTC" : name);
        } catch (DateTimeException e) {
            // The broker knows more time zones than the JDK here.
            return ZoneId.of("UTC");
        }
    }

    private static String steps(Schedule schedule) {
        return schedule.getStepsList().stream().map(ScheduleTable::step).collect(Collectors.joining(","));
    }

    /** As the option takes it, but for the text of a message. */
    private static String step(Schedule.Step step) {
        java.time.Duration offset = java.time.Duration.ofMillis(Durations.toMillis(step.getOffset()));
        String span = offset.isNegative() ? "-" + Wording.span(offset.negated()) : Wording.span(offset);
        return span + "=" + Wording.word(step.getAction());
    }

    /** What users are told, step by step. */
    private static String messages(Schedule schedule) {
        return schedule.getStepsList().stream()
                .filter(step -> !step.getText().isEmpty())
                .map(step -> step.getTitle().isEmpty() ? step.getText() : step.getTitle() + ": " + step.getText())
                .collect(Collectors.joining(" / "));
    }

    private static String warnings(Schedule schedule) {
        return schedule.getWarningsCount() == 0 ? "-" : String.join("; ", schedule.getWarningsList());
    }

    private static String done(Schedule schedule) {
        String steps = schedule.getStepsDone() + "/" + schedule.getStepsCount()
                + (schedule.getBatchNumber() == 0 ? "" : " of batch " + schedule.getBatchNumber());
        return schedule.getGivenUp() ? steps + " given up" : steps;
    }
}
