package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.replication.ratisfixes.CommitWatch.Reading;
import org.junit.jupiter.api.Test;

class CommitWatchTest {

    private final CommitWatch watch = new CommitWatch(new ThisLog());
    private Reading reading = new Reading(10, 10, false);
    private int emptyEntries;

    @Test
    void hasAnEmptyEntryFollowOneWhoseConfirmationWasLost() {
        reading = new Reading(11, 10, true);
        tick(1);
        assertThat(emptyEntries).isZero();
        tick(1);
        assertThat(emptyEntries).isOne();
    }

    @Test
    void waitsForConfirmationsThatAreOnTheirWay() {
        reading = new Reading(11, 10, false);
        tick(100);
        assertThat(emptyEntries).isZero();
    }

    @Test
    void leavesALogAloneThatGoesOn() {
        for (int i = 0; i < 100; i++) {
            reading = new Reading(11 + i, 10 + i, true);
            tick(1);
        }
        assertThat(emptyEntries).isZero();
    }

    @Test
    void leavesABrokerBehindThatTheOthersDoNotNeed() {
        reading = new Reading(11, 11, true);
        tick(100);
        assertThat(emptyEntries).isZero();
    }

    @Test
    void waitsLongerEachTimeWhenItDoesNotHelp() {
        reading = new Reading(11, 10, true);
        tick(100_000);
        assertThat(emptyEntries).isBetween(10, 17);
    }

    @Test
    void isAsQuickAsBeforeWhenItHasHelped() {
        reading = new Reading(11, 10, true);
        tick(100_000);
        reading = new Reading(50, 50, false);
        tick(1);
        emptyEntries = 0;
        reading = new Reading(51, 50, true);
        tick(2);
        assertThat(emptyEntries).isOne();
    }

    @Test
    void checksRarelyOnlyWhileNothingIsWrittenAndAllIsCommitted() {
        tick(1);
        assertThat(watch.tick()).isEqualTo(CommitWatch.IDLE_TICK);

        reading = new Reading(11, 11, false);
        assertThat(watch.tick()).isEqualTo(CommitWatch.TICK);

        reading = new Reading(12, 11, false);
        tick(1);
        assertThat(watch.tick()).isEqualTo(CommitWatch.TICK);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            watch.tick();
        }
    }

    private final class ThisLog implements CommitWatch.Log {

        @Override
        public Reading read() {
            return reading;
        }

        @Override
        public void appendEmpty() {
            emptyEntries++;
            reading = new Reading(reading.appended() + 1, reading.committed(), reading.isMissed());
        }
    }
}
