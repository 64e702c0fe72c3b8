package io.usher.node.history;

import static io.usher.node.history.Sample.UNKNOWN;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The history keeps peaks, and is bounded in time and in size. */
class SeriesTableTest {

    private final SeriesTable<Integer> table = new SeriesTable<>();

    @Test
    void keepsThePeakOfEachFigureAndLeavesGaps() {
        table.add(minute(0), Map.of(0, new Sample(3, 900, 100, UNKNOWN)));
        table.add(minute(4), Map.of(0, new Sample(5, 200, UNKNOWN, 1400)));
        add(16, 1);

        assertThat(table.get(0).intervals())
                .containsExactly(entry(minute(0), new Sample(5, 900, 100, 1400)), entry(minute(15), sessions(1)));
    }

    @Test
    void forgetsWhatIsOlderThanADay() {
        add(0, 9);
        add(5, 8);
        add(1440, 1);

        assertThat(table.get(0).intervals())
                .containsExactly(entry(minute(5), sessions(8)), entry(minute(1440), sessions(1)));
    }

    @Test
    void followsAClockThatIsSetBack() {
        add(0, 1);
        add(600, 9);
        add(5, 2);

        assertThat(table.get(0).intervals())
                .containsExactly(entry(minute(0), sessions(1)), entry(minute(5), sessions(2)));
    }

    @Test
    void forgetsRemovedObjects() {
        add(0, 1);
        table.add(minute(1), Map.of());

        assertThat(table.get(0).intervals()).isEmpty();
    }

    @Test
    void mergesIntervalsWhenASiteGrowsToTwentyThousandHosts() {
        add(10, 7);
        add(20, 3);
        table.add(minute(70), IntStream.range(0, 20_000).boxed().collect(toMap(host -> host, host -> sessions(1))));

        assertThat(table.get(19_999).step()).isEqualTo(Duration.ofHours(1));
        assertThat(table.get(0).intervals())
                .containsExactly(entry(minute(0), sessions(7)), entry(minute(60), sessions(1)));
    }

    @Test
    void averagesOnlyTheHostsThatReport() {
        assertThat(Sample.ofAll(List.of(new Sample(1, 200, 400, UNKNOWN), new Sample(2, 400, 600, 900), sessions(4))))
                .isEqualTo(new Sample(7, 300, 500, 900));
    }

    private void add(int minute, int sessions) {
        table.add(minute(minute), Map.of(0, sessions(sessions)));
    }

    private static Sample sessions(int count) {
        return new Sample(count, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    private static Instant minute(int minute) {
        return Instant.parse("2026-03-01T00:00:00Z").plus(Duration.ofMinutes(minute));
    }
}
