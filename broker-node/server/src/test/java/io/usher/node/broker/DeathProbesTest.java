package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeathProbesTest {

    private static final Duration STEP = Duration.ofMillis(50);

    private final List<Duration> asked = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final DeathProbes probes = new DeathProbes(Runnable::run, () -> now.toNanos());

    @Test
    void asksADyingPrimaryThatStillListensAgainUntilItsPortIsClosed() {
        probeAPortThatClosesAt(Duration.ofMillis(100));

        assertThat(asked).containsExactly(Duration.ZERO, STEP, Duration.ofMillis(100));
    }

    @Test
    void leavesAPrimaryAloneThatGoesOnListening() {
        probeAPortThatClosesAt(Duration.ofSeconds(1));

        assertThat(now).isEqualTo(DeathProbes.TIMEOUT);
    }

    @Test
    void isAsPatientWithTheNextPrimary() {
        probeAPortThatClosesAt(Duration.ZERO);
        asked.clear();

        probeAPortThatClosesAt(now.plus(STEP));

        assertThat(asked).hasSize(2);
    }

    private void probeAPortThatClosesAt(Duration closed) {
        probes.execute(() -> {
            asked.add(now);
            if (now.compareTo(closed) >= 0) {
                probes.confirmed();
            }
            now = now.plus(STEP);
        });
    }
}
