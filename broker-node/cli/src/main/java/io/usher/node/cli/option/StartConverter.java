package io.usher.node.cli.option;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a start: a time with an offset, a local time in {@code --time-zone}, or the next time of day. */
public final class StartConverter implements ITypeConverter<StartConverter.Start> {
    private static final List<Function<String, Start>> FORMS =
            List.of(StartConverter::moment, StartConverter::local, StartConverter::timeOfDay);

    /** When something begins. */
    @FunctionalInterface
    public interface Start {
        /** Resolves the start in a time zone; a bare time of day means its next occurrence after {@code now}. */
        Instant in(ZoneId zone, Instant now);

        /** Whether the time zone matters. */
        default boolean isLocal() {
            return true;
        }
    }

    private record Moment(Instant instant) implements Start {
        @Override
        public Instant in(ZoneId zone, Instant now) {
            return instant;
        }

        @Override
        public boolean isLocal() {
            return false;
        }
    }

    @Override
    public Start convert(String value) {
        // YAML and most programs write a space before the time, and some before the offset, too.
        String iso = value.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) +([\\d:.]+) *", "$1T$2");
        return FORMS.stream()
                .flatMap(form -> read(form, iso).stream())
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("expected a time such as 2026-11-24T22:00:00Z,"
                        + " 2026-11-24T22:00:00+01:00, or 2026-11-24T22:00 or 22:00 in --time-zone, found '" + value
                        + "'"));
    }

    private static Optional<Start> read(Function<String, Start> form, String value) {
        try {
            return Optional.of(form.apply(value));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Start moment(String value) {
        return new Moment(OffsetDateTime.parse(value).toInstant());
    }

    private static Start local(String value) {
        LocalDateTime local = LocalDateTime.parse(value);
        return (zone, now) -> local.atZone(zone).toInstant();
    }

    private static Start timeOfDay(String value) {
        LocalTime time = LocalTime.parse(value);
        return (zone, now) -> {
            ZonedDateTime today = now.atZone(zone).with(time);
            // Not a day after today's, which may be an hour late because clocks are put forward today.
            LocalDateTime tomorrow = now.atZone(zone).toLocalDate().plusDays(1).atTime(time);
            return (today.toInstant().isAfter(now) ? today : tomorrow.atZone(zone)).toInstant();
        };
    }
}
