package io.usher.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.bench.BenchSample.Subject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** A machine that is slow for a while slows whatever is measured then, and must not decide which of two is faster. */
class RatioTest {

    private static final Ratio RATIO = Ratio.rates("", Subject.ASSIGNMENT, Subject.ECHO, 1);

    /** The medians alone, 100 and 100, would tell of no difference. */
    @Test
    void comparesOnlyWhatWasMeasuredInTheSameRound() {
        List<BenchSample> samples = Stream.concat(
                        rates(Subject.ASSIGNMENT, 100, 300, 60), rates(Subject.ECHO, 50, 100, 200))
                .toList();

        assertThat(RATIO.spread(samples)).isEqualTo(new Spread(2, 0.3, 3));
    }

    @Test
    void byProcessorTimeComparesRatesAsRatesAndTimesAsTimes() {
        List<BenchSample> samples = Stream.concat(rates(Subject.ASSIGNMENT, 200), rates(Subject.ECHO, 100))
                .toList();
        Ratio time =
                Ratio.times("", Figure.processorTime(Subject.ASSIGNMENT, 1), Figure.processorTime(Subject.ECHO, 1));

        assertThat(RATIO.byProcessorTime().orElseThrow().spread(samples).median())
                .isEqualTo(2);
        assertThat(time.byProcessorTime().orElseThrow().spread(samples).median())
                .isEqualTo(0.5);
    }

    private static Stream<BenchSample> rates(Subject subject, long... rates) {
        return IntStream.range(0, rates.length)
                .mapToObj(i -> new BenchSample(
                        subject,
                        1,
                        i + 1,
                        new Measured(rates[i], 0, "", Duration.ofSeconds(1), new Histogram(1)),
                        Duration.ofSeconds(1)));
    }
}
