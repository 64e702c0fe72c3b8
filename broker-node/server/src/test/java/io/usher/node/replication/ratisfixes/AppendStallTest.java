package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AppendStallTest {

    private static final int SMALL = 0;
    private static final int FIVE_SECONDS = 5 * AppendStall.MIN_BYTES_PER_SECOND;

    private final AppendStall stall = new AppendStall();

    private boolean isDeadAfter(double seconds, boolean isWaiting, long confirmed, int bytes) {
        return stall.isDead(Duration.ofMillis((long) (seconds * 1000)).toNanos(), isWaiting, confirmed, bytes);
    }

    @Test
    void unansweredEntriesGetNewConnectionsLessAndLessOften() {
        assertThat(isDeadAfter(10, true, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(11.9, true, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(12, true, 7, SMALL)).isTrue();
        // The request is sent again.
        assertThat(isDeadAfter(12.1, false, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(16, true, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(16.1, true, 7, SMALL)).isTrue();
        assertThat(isDeadAfter(17, true, 8, SMALL)).as("answered").isFalse();
        assertThat(isDeadAfter(19, true, 8, SMALL)).isTrue();
    }

    @Test
    void aLargeRequestHasTheTimeThatASlowLineTakes() {
        assertThat(isDeadAfter(10, true, 7, FIVE_SECONDS)).isFalse();
        assertThat(isDeadAfter(16.9, true, 7, FIVE_SECONDS)).isFalse();
        assertThat(isDeadAfter(17, true, 7, FIVE_SECONDS)).isTrue();
    }

    @Test
    void aBrokerThatWasSilentHasTheWholeTimeWhenItIsBack() {
        assertThat(isDeadAfter(10, true, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(100, false, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(101.9, true, 7, SMALL)).isFalse();
        assertThat(isDeadAfter(102, true, 7, SMALL)).isTrue();
    }
}
