package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupBusyException;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** What needs no change of the group is answered without one, and says what is true. */
class GroupChangesTest {

    private static final Peer B4 = new Peer(new BrokerId("b4"), "b4:7401", "b4:7402");

    @Test
    void isDoneAlreadyForAStandby() {
        assertThat(addStandbyTo(new GroupMembers(List.of(), List.of(B4)))).isCompleted();
    }

    /** Two people added it at the same time, one of them with a vote. */
    @Test
    void doesNotTakeAVoterForAStandby() {
        assertThat(addStandbyTo(new GroupMembers(List.of(B4), List.of())))
                .failsWithin(Duration.ofSeconds(1))
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(GroupBusyException.class)
                .withMessageContaining("b4");
    }

    private static CompletionStage<Void> addStandbyTo(GroupMembers members) {
        GroupChanges changes = new GroupChanges(
                () -> members,
                (from, to) -> {
                    throw new AssertionError("expected no change of the group, found one to " + to);
                },
                Runnable::run);
        return changes.addStandby(B4);
    }
}
