package io.usher.node.replication.timeouts;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.replication.ElectionSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionTimeoutsTest {

    private static final Duration CONFIGURED = ElectionSettings.DEFAULTS.min();
    private static final Duration SECOND = Duration.ofSeconds(1);

    private long nanos;
    private long term = 7;
    private boolean hasPrimary = true;
    private Duration late = Duration.ZERO;
    private final ElectionTimeouts timeouts = new ElectionTimeouts(ElectionSettings.DEFAULTS, () -> nanos);

    @Test
    void aHealthySiteKeepsItsTimeoutsHoweverOftenItsPrimaryDies() {
        for (int death = 0; death < 20; death++) {
            pass(SECOND);
            election();
            hasPrimary = true;
        }
        pass(SECOND);

        assertThat(timeouts.min()).isEqualTo(CONFIGURED);
        assertThat(timeouts.warning()).isEmpty();
    }

    @Test
    void aMissingMajorityDoesNotDelayTheElectionAfterItsReturn() {
        pass(SECOND);
        hasPrimary = false;
        pass(Duration.ofMinutes(10));

        assertThat(timeouts.min()).isEqualTo(CONFIGURED);
    }

    @Test
    void aPausedMachineDoesNotLackCpu() {
        pass(SECOND);
        nanos += Duration.ofMinutes(1).toNanos();
        pass(SECOND);

        assertThat(timeouts.min()).isEqualTo(CONFIGURED);
    }

    @Test
    void growsWithRepeatedFailuresUpToALimitAndReturnsStepByStep() {
        pass(SECOND);
        List<Long> factors = new ArrayList<>();
        for (int election = 0; election < 8; election++) {
            election();
            factors.add(timeouts.min().dividedBy(CONFIGURED));
        }
        assertThat(factors).containsExactly(1L, 1L, 2L, 4L, 8L, 16L, 16L, 16L);
        assertThat(timeouts.warning().orElseThrow().toString()).contains("elections have failed repeatedly", "9600 ms");

        hasPrimary = true;
        factors.clear();
        for (int step = 0; step < 4; step++) {
            assertThat(timeouts.warning()).isPresent();
            pass(ElectionTimeouts.CALM.plus(SECOND));
            factors.add(timeouts.min().dividedBy(CONFIGURED));
        }
        assertThat(factors).containsExactly(8L, 4L, 2L, 1L);
        assertThat(timeouts.max()).isEqualTo(ElectionSettings.DEFAULTS.max());
        assertThat(timeouts.warning()).isEmpty();
    }

    @Test
    void doublesWithoutCpuBeforeThePrimaryIsLostAndWarnsIfThatLasts() {
        late = Duration.ofMillis(60);
        pass(SECOND.multipliedBy(3));
        assertThat(timeouts.min()).isEqualTo(CONFIGURED.multipliedBy(2));
        assertThat(timeouts.warning()).isEmpty();

        pass(ElectionTimeouts.WARN_AFTER);
        assertThat(timeouts.min()).isEqualTo(CONFIGURED.multipliedBy(2));
        assertThat(timeouts.warning().orElseThrow().toString()).contains("lacks CPU", "1200 ms");

        late = Duration.ZERO;
        pass(ElectionTimeouts.CALM.plusSeconds(5));
        assertThat(timeouts.min()).isEqualTo(CONFIGURED);
        assertThat(timeouts.warning()).isEmpty();
    }

    @Test
    void growsWhenBrokersWithoutCpuDoNotEvenFinishAPreVote() {
        late = Duration.ofMillis(300);
        hasPrimary = false;
        pass(Duration.ofSeconds(20));

        assertThat(timeouts.min()).isGreaterThan(CONFIGURED.multipliedBy(2));
        assertThat(timeouts.warning().orElseThrow().toString()).contains("lacks CPU");
    }

    /** Begins a term that has no primary yet. */
    private void election() {
        term++;
        hasPrimary = false;
        pass(SECOND);
    }

    /** Ticks for this long, not counting the delays. */
    private void pass(Duration time) {
        for (long ticks = time.dividedBy(ElectionTimeouts.TICK); ticks > 0; ticks--) {
            nanos += timeouts.tick(term, hasPrimary).plus(late).toNanos();
        }
    }
}
