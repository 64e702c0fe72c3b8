package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutageWatchTest {

    private static final Duration TICK = Duration.ofMillis(200);

    private long nanos = -1;
    private final OutageWatch watch = new OutageWatch(() -> nanos);

    @Test
    void expectsAgentsForAMinuteAfterAnOutage() {
        look(Duration.ofMinutes(10), true);
        assertThat(watch.isAnybodyOnTheWay()).isFalse();

        look(Duration.ofSeconds(6), false);
        assertThat(watch.isAnybodyOnTheWay()).isTrue();
        look(OutageWatch.RETURN.minus(TICK), true);
        assertThat(watch.isAnybodyOnTheWay()).isTrue();

        look(TICK, true);
        assertThat(watch.isAnybodyOnTheWay()).isFalse();
    }

    @Test
    void takesAFailoverForNoOutage() {
        look(Duration.ofMinutes(10), true);

        look(Duration.ofSeconds(4), false);
        look(TICK, true);

        assertThat(watch.isAnybodyOnTheWay()).isFalse();
    }

    /** All brokers may have been down before this one was started. */
    @Test
    void takesTheTimeBeforeTheProcessForAnOutage() {
        look(Duration.ofMinutes(2), false);
        look(OutageWatch.RETURN.minus(TICK), true);
        assertThat(watch.isAnybodyOnTheWay()).isTrue();

        look(TICK, true);
        assertThat(watch.isAnybodyOnTheWay()).isFalse();
    }

    @Test
    void takesAStandstillOfTheProcessForAnOutage() {
        look(Duration.ofMinutes(10), true);

        nanos += Duration.ofSeconds(20).toNanos();

        assertThat(watch.isAnybodyOnTheWay()).as("before it looks again").isTrue();
        look(OutageWatch.RETURN.minus(TICK), true);
        assertThat(watch.isAnybodyOnTheWay()).isTrue();
    }

    @Test
    void expectsMoreForAsLongAsOneComesAfterTheOther() {
        look(OutageWatch.LONGEST_RETURN.minus(TICK), true, true);
        assertThat(watch.isAnybodyOnTheWay()).isTrue();

        look(TICK.multipliedBy(2), true, true);
        assertThat(watch.isAnybodyOnTheWay()).as("some never come").isFalse();
    }

    @Test
    void expectsNobodyWhenNoneHasComeForAWhile() {
        look(Duration.ofMinutes(2), true, true);

        look(OutageWatch.LAST_CAME, true);

        assertThat(watch.isAnybodyOnTheWay()).isFalse();
    }

    private void look(Duration time, boolean isLed) {
        look(time, isLed, false);
    }

    /** Looks at once, and after every tick of the time. */
    private void look(Duration time, boolean isLed, boolean doAgentsCome) {
        watch.saw(isLed);
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(TICK)) {
            nanos += TICK.toNanos();
            watch.saw(isLed);
            if (doAgentsCome) {
                watch.cameBack();
            }
        }
    }
}
