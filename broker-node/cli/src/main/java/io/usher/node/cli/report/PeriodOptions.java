package io.usher.node.cli.report;

import com.google.protobuf.Timestamp;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.proto.v1.AccessFilter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The period of a report. */
final class PeriodOptions {
    private static final Duration DEFAULT_PERIOD = Duration.ofDays(7);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "The last hours or days, as in 24h. Default: 7d.")
    private Optional<Duration> since = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "DAY",
            description = "The first day, as in 2026-11-02, or a time, as in 2026-11-02T08:00:00Z.")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "DAY", description = "The last day, or the time at which the period ends.")
    private Optional<String> to = Optional.empty();

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description =
                    "The time zone of days, and of the times in tables and CSV, such as Europe/Berlin. Default: UTC.")
    private String zone = "UTC";

    /** Limits a filter to the period. With an end alone, it begins with the record. */
    AccessFilter.Builder limit(AccessFilter.Builder filter, Instant now) {
        if (since.isPresent() && from.isPresent()) {
            throw new ParameterException(spec.commandLine(), "expected either --since or --from, found both");
        }
        if (from.isPresent()) {
            filter.setStartTime(timestamp(time("--from", from.get(), 0)));
        } else if (since.isPresent() || to.isEmpty()) {
            filter.setStartTime(timestamp(now.minus(since.orElse(DEFAULT_PERIOD))));
        }
        to.ifPresent(text -> filter.setEndTime(timestamp(time("--to", text, 1))));
        return filter;
    }

    ZoneId zone() {
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw new ParameterException(
                    spec.commandLine(), "expected a --time-zone such as Europe/Berlin, found '" + zone + "'", e);
        }
    }

    private Instant time(String option, String text, int daysLater) {
        try {
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text)
                            .plusDays(daysLater)
                            .atStartOfDay(zone())
                            .toInstant();
        } catch (DateTimeException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "expected " + option + " as in 2026-11-02 or 2026-11-02T08:00:00Z, found '" + text + "'",
                    e);
        }
    }

    private static Timestamp timestamp(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(Math.max(0, time.getEpochSecond()))
                .setNanos(time.getNano())
                .build();
    }
}
