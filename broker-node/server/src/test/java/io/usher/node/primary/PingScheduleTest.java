package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PingScheduleTest {

    private final PingSchedule schedule = new PingSchedule(Duration.ofSeconds(2));

    @Test
    void fitsFourPingsIntoALeaseHoweverManyHostsThereAre() {
        assertThat(schedule.interval(Duration.ofSeconds(4), 10)).isEqualTo(Duration.ofSeconds(1));
        assertThat(schedule.interval(Duration.ofSeconds(4), 10_000)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void asksForPingsMoreRarelyWhereThereAreThousandsOfHosts() {
        assertThat(schedule.interval(Duration.ofMinutes(1), 100)).isEqualTo(Duration.ofSeconds(2));
        assertThat(schedule.interval(Duration.ofMinutes(1), 10_000)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void agentsProbeLessOftenTheMoreTheyAre() {
        assertThat(PingSchedule.probeInterval(1)).contains(Duration.ofMillis(300));
        assertThat(PingSchedule.probeInterval(250)).contains(Duration.ofSeconds(1));
        assertThat(PingSchedule.probeInterval(3_000)).isEmpty();
    }
}
