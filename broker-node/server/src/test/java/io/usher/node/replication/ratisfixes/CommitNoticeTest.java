package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitNoticeTest {

    private static final long DELAY = CommitNotice.DELAY.toNanos();

    private final CommitNotice notice = new CommitNotice(0);

    @Test
    void leavesTheNextEntryTimeToCarryTheIndex() {
        notice.entriesSent(0);
        assertThat(notice.isDue(DELAY - 1, 5, 4)).isFalse();
        assertThat(notice.waitMillis(DELAY - 1)).isEqualTo(1);
        assertThat(notice.isDue(DELAY, 5, 4)).isTrue();
    }

    @Test
    void tellsAnIndexOnceAndNoneThatTheSecondaryHas() {
        assertThat(notice.isDue(0, 5, 5)).isFalse();
        notice.announced(5);
        assertThat(notice.isDue(0, 5, 4)).isFalse();
        assertThat(notice.isDue(0, 6, 4)).isTrue();
    }
}
