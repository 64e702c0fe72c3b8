package io.usher.node.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClockCheckTest {

    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private Duration logAhead = Duration.ZERO;
    private final ClockCheck check = new ClockCheck(
            () -> now, () -> Optional.of(new LogTime(now.plus(logAhead).toEpochMilli())));

    @Test
    void thePrimaryWarnsOfLogTimeThatIsOff() {
        logAhead = Duration.ofSeconds(5);
        assertThat(check.warnings(true)).isEmpty();

        logAhead = Duration.ofHours(-2);
        assertThat(check.warnings(true))
                .singleElement()
                .asString()
                .contains("log time is 2 h 0 min behind the clock", "usher cluster set-time");
        assertThat(check.warnings(false)).isEmpty();
    }

    @Test
    void namesAMachineUntilItsClockIsRightOrItIsGone() {
        check.reported("host h1", now.minusSeconds(3_600));
        check.reported("gateway g1", now.plusSeconds(90));
        check.reported("host h2", now.plusSeconds(30));
        assertThat(check.warnings(false))
                .satisfiesExactly(
                        first -> assertThat(first.cause()).startsWith("the clock of gateway g1 is 1 min 30 s ahead of"),
                        second -> assertThat(second.cause()).startsWith("the clock of host h1 is 1 h 0 min behind"));

        check.reported("host h1", now);
        assertThat(check.wrongClocks()).isOne();
        now = now.plusSeconds(61);
        assertThat(check.wrongClocks()).isZero();
    }

    @Test
    void namesOnlyAFewOfMany() {
        for (int i = 0; i < 100; i++) {
            check.reported("host h" + i, Instant.EPOCH);
        }

        assertThat(check.warnings(false)).hasSize(6).last().asString().contains("95 more");
    }
}
