package io.usher.it.simulation;

import io.usher.core.forecast.OfficeWeek;
import io.usher.core.forecast.PowerStrategy;
import io.usher.core.forecast.WeekForecast;
import io.usher.core.forecast.WeekQuestion;
import io.usher.core.forecast.WeekResult;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.Timetable;
import io.usher.it.bench.Spread;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/** What starting and stopping hosts with demand saves in an office week, for pools of several shapes. */
final class WeekReport {

    private static final int BOOT_MINUTES = 2;
    private static final String ROW = "%-34s%-17s%12s%22s%20s%14s%n";

    /** A pool with a seat for each user. */
    private record Shape(int hosts, int seats, int spareSeats) {

        List<WeekResult> play(long seed) {
            PowerPolicy defaults = PowerPolicy.DEFAULTS;
            PowerPolicy policy = new PowerPolicy(
                    true, 0, spareSeats, defaults.stopDelay(), defaults.startTimeout(), false, false, Timetable.NONE);
            return WeekForecast.of(new WeekQuestion(
                    PoolSettings.DEFAULTS.with(policy),
                    Collections.nCopies(hosts, seats),
                    new OfficeWeek(hosts * seats, seed),
                    BOOT_MINUTES));
        }
    }

    private static final List<Shape> SHAPES =
            List.of(new Shape(5, 10, 5), new Shape(20, 20, 0), new Shape(20, 20, 20), new Shape(100, 1, 6));

    private WeekReport() {}

    static String table(int seeds) {
        StringBuilder text = new StringBuilder("An office week: medians over " + seeds
                + " seeds (lowest to highest). Machines boot in " + BOOT_MINUTES + " minutes.\n\n");
        text.append(String.format(
                Locale.ROOT, ROW, "pool", "strategy", "host-hours", "saved %", "waited %", "longest wait"));
        for (Shape shape : SHAPES) {
            List<List<WeekResult>> weeks = LongStream.rangeClosed(1, seeds)
                    .parallel()
                    .mapToObj(shape::play)
                    .toList();
            for (PowerStrategy strategy : PowerStrategy.values()) {
                text.append(row(
                        shape,
                        strategy,
                        weeks.stream()
                                .flatMap(List::stream)
                                .filter(week -> week.strategy() == strategy)
                                .toList()));
            }
        }
        return text.toString();
    }

    private static String row(Shape shape, PowerStrategy strategy, List<WeekResult> weeks) {
        double alwaysOn = (double) shape.hosts() * Duration.ofDays(7).toMinutes();
        return String.format(
                Locale.ROOT,
                ROW,
                shape.hosts() + " hosts of " + shape.seats() + " seats, " + shape.spareSeats() + " spare",
                strategy.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Math.round(Spread.of(weeks.stream()
                                .map(week -> week.hostMinutes() / 60.0)
                                .toList())
                        .median()),
                percent(weeks, week -> 1 - week.hostMinutes() / alwaysOn),
                percent(weeks, week -> (double) (week.waited() + week.turnedAway()) / week.logons()),
                weeks.stream().mapToInt(WeekResult::longestWaitMinutes).max().orElseThrow() + " min");
    }

    private static String percent(List<WeekResult> weeks, ToDoubleFunction<WeekResult> share) {
        List<Double> percents =
                weeks.stream().map(week -> 100 * share.applyAsDouble(week)).toList();
        return String.format(
                Locale.ROOT,
                "%.1f (%.1f to %.1f)",
                Spread.of(percents).median(),
                Collections.min(percents),
                Collections.max(percents));
    }
}
