package io.usher.node.primary;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinition;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.Always;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.usher.core.model.LogTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times at which a schedule recurs: a cron expression of five fields in a time zone. The day of the week may also
 * name a certain one of a month, such as 0#1 for the first Sunday. Immutable and thread-safe.
 */
public final class Recurrence {

    private static final CronDefinition UNIX_CRON = CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX);
    /** The same five fields; a separate definition, so that expressions of the usual one are parsed as before. */
    private static final CronDefinition WITH_WEEKS = withWeeks();

    private final ExecutionTime times;
    private final boolean isEveryHour;
    private final ZoneId zone;

    private Recurrence(Cron cron, ZoneId zone) {
        times = ExecutionTime.forCron(cron);
        isEveryHour = cron.retrieve(CronFieldName.HOUR).getExpression() instanceof Always;
        this.zone = zone;
    }

    /**
     * Reads a recurrence.
     *
     * @param zone IANA name of a time zone; UTC when empty
     * @throws IllegalArgumentException when the expression or the zone is none; says what was expected
     */
    public static Recurrence parse(String expression, String zone) {
        return new Recurrence(cron(expression), zone(zone));
    }

    /** The parser's message names a rule of its grammar, which does not help the author of the expression. */
    private static Cron cron(String expression) {
        try {
            return new CronParser(expression.contains("#") ? WITH_WEEKS : UNIX_CRON)
                    .parse(expression)
                    .validate();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "expected minute, hour, day of the month, month and day of the week, such as '30 22 * * 1-5',"
                            + " found '" + expression + "'",
                    e);
        }
    }

    private static CronDefinition withWeeks() {
        return CronDefinitionBuilder.defineCron()
                .withMinutes()
                .withStrictRange()
                .and()
                .withHours()
                .withStrictRange()
                .and()
                .withDayOfMonth()
                .withStrictRange()
                .and()
                .withMonth()
                .withStrictRange()
                .and()
                .withDayOfWeek()
                .withValidRange(0, 7)
                .withMondayDoWValue(1)
                .withIntMapping(7, 0)
                .supportsHash()
                .withStrictRange()
                .and()
                .instance();
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name.isEmpty() ? "UTC" : name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected the IANA name of a time zone, found '" + name + "'", e);
        }
    }

    /**
     * The next start after a time; empty when there is none. An hourly schedule starts every hour regardless of clock
     * changes; every other schedule starts once for each time that it names, also in the nights in which clocks are
     * changed.
     */
    public Optional<LogTime> next(LogTime after) {
        ZonedDateTime from = Instant.ofEpochMilli(after.epochMillis()).atZone(zone);
        if (isEveryHour) {
            return times.nextExecution(from).map(next -> logTime(next.toInstant()));
        }
        // Computed in a zone in which every day has every hour once.
        Optional<ZonedDateTime> shown =
                times.nextExecution(from.toLocalDateTime().atZone(ZoneOffset.UTC));
        while (shown.isPresent() && !begins(shown.get().toLocalDateTime()).isAfter(after)) {
            shown = times.nextExecution(shown.get());
        }
        return shown.map(next -> begins(next.toLocalDateTime()));
    }

    /** Whether no calendar has such a day, as the 30th of February. */
    public boolean isNever() {
        return next(LogTime.ZERO).isEmpty();
    }

    /** The next starts after a time, up to the given number. */
    public List<LogTime> next(LogTime after, int max) {
        return Stream.iterate(next(after), Optional::isPresent, last -> last.flatMap(this::next))
                .limit(max)
                .flatMap(Optional::stream)
                .toList();
    }

    /** The moment at which clocks first show a time, or are put forward past it. */
    private LogTime begins(LocalDateTime shown) {
        boolean isSkipped = zone.getRules().getValidOffsets(shown).isEmpty();
        return logTime(
                isSkipped
                        ? zone.getRules().getTransition(shown).getInstant()
                        : shown.atZone(zone).toInstant());
    }

    private static LogTime logTime(Instant instant) {
        return new LogTime(instant.toEpochMilli());
    }
}
