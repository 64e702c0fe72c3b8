package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelBootClockTest {

    @Test
    void theKernelCountsTheTimeSinceBoot() throws IOException {
        assertThat(KernelBootClock.parse("836.07 1582.12\n")).isEqualTo(Duration.ofMillis(836_070));
        KernelBootClock clock = new KernelBootClock();
        Duration first = clock.sinceBoot();
        assertThat(clock.sinceBoot()).isPositive().isGreaterThanOrEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "836.07", "x 1", "836.0712 1", " 836.07 1"})
    void refusesAnotherFormOfUptime(String uptime) {
        assertThatThrownBy(() -> KernelBootClock.parse(uptime)).isInstanceOf(IOException.class);
    }
}
