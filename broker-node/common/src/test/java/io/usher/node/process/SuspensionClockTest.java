package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SuspensionClockTest {

    private static final Duration NIGHT = Duration.ofHours(8);

    private Instant wall = Instant.parse("2026-12-21T22:00:00Z");
    private Duration awake = Duration.ofDays(-3);
    private Duration sinceBoot = Duration.ofDays(5);
    private int asked;
    private boolean isUnreadable;

    private final SuspensionClock clock = new SuspensionClock(() -> wall, () -> awake.toNanos(), this::askTheKernel);
    private final long begin = clock.getAsLong();

    @Test
    void goesOnWhileTheMachineIsSuspended() {
        suspend(NIGHT);
        assertThat(passed()).isEqualTo(NIGHT);

        pass(Duration.ofMinutes(1));
        suspend(NIGHT);

        assertThat(passed()).isEqualTo(NIGHT.multipliedBy(2).plusMinutes(1));
    }

    @Test
    void heedsNoWallClockThatSomebodySets() {
        wall = wall.plus(NIGHT);
        pass(Duration.ofMinutes(1));
        assertThat(passed()).isEqualTo(Duration.ofMinutes(1));

        wall = wall.minus(NIGHT);

        assertThat(passed()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void asksTheKernelOnlyWhenTheWallClockHasMovedOtherwise() {
        int before = asked;
        for (int reading = 0; reading < 100; reading++) {
            pass(Duration.ofMinutes(1));
            clock.getAsLong();
        }
        assertThat(asked).isEqualTo(before);

        suspend(NIGHT);
        clock.getAsLong();
        clock.getAsLong();

        assertThat(asked).isEqualTo(before + 1);
    }

    @Test
    void asksAgainWhenTheKernelCouldNotBeAsked() {
        isUnreadable = true;
        suspend(NIGHT);
        assertThat(passed()).isZero();

        isUnreadable = false;

        assertThat(passed()).isEqualTo(NIGHT);
    }

    private Duration passed() {
        return Duration.ofNanos(clock.getAsLong() - begin);
    }

    private void pass(Duration time) {
        awake = awake.plus(time);
        suspend(time);
    }

    /** The monotonic clock of the JVM stands still. */
    private void suspend(Duration time) {
        wall = wall.plus(time);
        sinceBoot = sinceBoot.plus(time);
    }

    private Duration askTheKernel() {
        asked++;
        if (isUnreadable) {
            throw new UncheckedIOException(new IOException("too many open files"));
        }
        return sinceBoot;
    }
}
