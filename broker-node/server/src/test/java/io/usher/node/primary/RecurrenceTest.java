package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Maintenance comes once a night, also in those in which clocks are changed. */
class RecurrenceTest {

    private static final String BERLIN = "Europe/Berlin";
    /** Clocks are put forward from 2:00 to 3:00, which is 1:00 UTC. */
    private static final LocalDate SPRING = LocalDate.of(2026, 3, 29);
    /** Clocks are put back from 3:00 to 2:00, which is 1:00 UTC. */
    private static final LocalDate AUTUMN = LocalDate.of(2026, 10, 25);

    @Test
    void startsOnceThoughClocksShowTheTimeTwice() {
        assertThat(starts("30 2 * * *", AUTUMN)).containsExactly(Instant.parse("2026-10-25T00:30:00Z"));
        assertThat(starts("0 3 * * *", AUTUMN)).containsExactly(Instant.parse("2026-10-25T02:00:00Z"));
    }

    @Test
    void startsThoughClocksSkipTheTime() {
        assertThat(starts("0 2 * * 0", SPRING)).containsExactly(Instant.parse("2026-03-29T01:00:00Z"));
        assertThat(starts("30 2 * * *", SPRING)).containsExactly(Instant.parse("2026-03-29T01:00:00Z"));
        assertThat(starts("30 3 * * *", SPRING)).containsExactly(Instant.parse("2026-03-29T01:30:00Z"));
    }

    @Test
    void goesOnEveryHourWhateverClocksShow() {
        assertThat(starts("0 * * * *", AUTUMN)).hasSize(25);
        assertThat(starts("0 * * * *", SPRING)).hasSize(23);
        assertThat(starts("*/30 * * * *", AUTUMN)).hasSize(50);
    }

    /** All starts of a day, asked for from every minute of it as a primary does that remembers nothing. */
    private static SortedSet<Instant> starts(String expression, LocalDate day) {
        Recurrence recurrence = Recurrence.parse(expression, BERLIN);
        Instant begin = day.atTime(LocalTime.MIDNIGHT).atZone(ZoneId.of(BERLIN)).toInstant();
        Instant end = day.plusDays(1)
                .atTime(LocalTime.MIDNIGHT)
                .atZone(ZoneId.of(BERLIN))
                .toInstant();
        SortedSet<Instant> starts = new TreeSet<>();
        for (Instant now = begin; now.isBefore(end); now = now.plus(Duration.ofMinutes(1))) {
            LogTime before = new LogTime(now.toEpochMilli() - 1);
            starts.add(
                    Instant.ofEpochMilli(recurrence.next(before).orElseThrow().epochMillis()));
        }
        return starts.headSet(end);
    }
}
