package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.replication.SnapshotSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Each broker takes snapshots at moments of its own, and never later than is set. */
class SnapshotScheduleTest {

    private static final long MIB = 1 << 20;
    private static final Duration AGE = Duration.ofHours(1);
    private static final SnapshotSettings SETTINGS = new SnapshotSettings(1_000, 100 * MIB, AGE, 3);
    private static final long LONG_AGO = AGE.toNanos();

    @Test
    void isNeverLaterThanTheSettingsSay() {
        SnapshotSchedule latest = new SnapshotSchedule(SETTINGS, () -> 1);
        latest.taken(1_000 * MIB);

        assertThat(latest.isDue(999, 100 * MIB - 1, LONG_AGO - 1)).isFalse();
        assertThat(latest.isDue(1_000, 1, 1)).isTrue();
        assertThat(latest.isDue(1, 100 * MIB, 1)).isTrue();
        assertThat(latest.isDue(1, 1, LONG_AGO)).isTrue();
    }

    @Test
    void hasNothingToWriteWhenNothingHappened() {
        assertThat(new SnapshotSchedule(SETTINGS, () -> 0).isDue(0, 0, LONG_AGO))
                .isFalse();
    }

    @Test
    void keepsBrokersApartThatBeganAtTheSameTime() {
        SnapshotSchedule first = new SnapshotSchedule(SETTINGS, () -> 0.2);
        SnapshotSchedule second = new SnapshotSchedule(SETTINGS, () -> 0.7);

        assertThat(first.isDue(600, 1, 1)).isTrue();
        assertThat(second.isDue(600, 1, 1)).isFalse();
        assertThat(second.isDue(850, 1, 1)).isTrue();
    }

    @Test
    void leavesHalfAnIntervalOfLogBehindTheFirstSnapshotAfterAStart() {
        SnapshotSchedule soonest = new SnapshotSchedule(SETTINGS, () -> 0);

        assertThat(soonest.isDue(499, 1, 1)).isFalse();
        assertThat(soonest.isDue(500, 1, 1)).isTrue();
    }

    @Test
    void takesHardlyMoreSnapshotsThanAreSet() {
        SnapshotSchedule soonest = new SnapshotSchedule(SETTINGS, () -> 0);

        soonest.taken(0);

        assertThat(soonest.isDue(899, 1, 1)).isFalse();
        assertThat(soonest.isDue(900, 1, 1)).isTrue();
    }

    @Test
    void letsTheLogGrowAsLargeAsTheLastSnapshot() {
        SnapshotSchedule latest = new SnapshotSchedule(SETTINGS, () -> 1);

        latest.taken(60 * MIB);
        assertThat(latest.isDue(1, 60 * MIB - 1, 1)).isFalse();
        assertThat(latest.isDue(1, 60 * MIB, 1)).isTrue();

        latest.restored(80 * MIB);
        assertThat(latest.isDue(1, 80 * MIB - 1, 1)).isFalse();
        assertThat(latest.isDue(1, 80 * MIB, 1)).isTrue();
    }

    @Test
    void takesAQuarterOfTheBytesForASmallState() {
        SnapshotSchedule founded = new SnapshotSchedule(SETTINGS, () -> 1);

        assertThat(founded.isDue(1, 25 * MIB - 1, 1)).isFalse();
        assertThat(founded.isDue(1, 25 * MIB, 1)).isTrue();
    }

    @Test
    void leavesTheRhythmOfTheBrokerWhoseSnapshotItGot() {
        SnapshotSchedule joiner = new SnapshotSchedule(SETTINGS, () -> 0.5);
        joiner.taken(0);

        joiner.restored(0);

        assertThat(joiner.isDue(750, 1, 1)).isTrue();
    }
}
