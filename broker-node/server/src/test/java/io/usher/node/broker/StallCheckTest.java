package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.storage.DiskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StallCheckTest {
    private final LocalReplicatedBroker broker =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private long applied;
    private DiskState disk = DiskState.FAST;
    private final StallCheck check = new StallCheck(broker, () -> applied, () -> disk);

    @Test
    void anIdleBrokerStallsOnlyWhileNoPrimaryConfirmsIt() {
        elapse(Duration.ofMinutes(1));
        assertThat(check.isStalled()).isFalse();

        broker.fail(Meaning.NO_PRIMARY);
        elapse(StallCheck.ASK_AFTER);
        assertThat(check.isStalled()).as("during an election").isFalse();
        elapse(StallCheck.STALLED_AFTER);
        assertThat(check.conditions(true)).extracting(Condition::type).containsExactly(ConditionType.BROKER_STALLED);

        applied++;
        assertThat(check.isStalled()).isFalse();
    }

    @Test
    void aHangingDiskStallsEvenAPrimaryThatConfirmsReads() {
        disk = DiskState.HANGING;
        elapse(StallCheck.STALLED_AFTER);
        assertThat(check.isStalled()).isTrue();
    }

    private void elapse(Duration time) {
        for (long i = 0; i < time.dividedBy(StallCheck.TICK); i++) {
            check.tick();
        }
    }
}
