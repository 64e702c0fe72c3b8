package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.ReplicationException.Meaning;
import org.junit.jupiter.api.Test;

/** A broker that has started asks until it knows what was committed before. */
class CatchUpTest {

    private final LocalReplicatedBroker broker =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private final CatchUpCheck catchUp = new CatchUpCheck(broker);

    @Test
    void asksAgainUntilAPrimaryAnswersAndThenNoMore() {
        broker.fail(Meaning.NO_PRIMARY);
        catchUp.tick();
        catchUp.tick();
        assertThat(catchUp.isDone()).isFalse();
        assertThat(broker.linearizableReads()).isEqualTo(2);

        broker.heal();
        catchUp.tick();
        assertThat(catchUp.isDone()).isTrue();

        broker.fail(Meaning.NO_PRIMARY);
        catchUp.tick();
        assertThat(catchUp.isDone()).as("a later election changes nothing").isTrue();
        assertThat(broker.linearizableReads()).isEqualTo(3);
    }

    @Test
    void waitsForTheAnswerBeforeItAsksAgain() {
        broker.hold();
        catchUp.tick();
        catchUp.tick();
        assertThat(catchUp.isDone()).isFalse();
        assertThat(broker.linearizableReads()).isEqualTo(1);

        broker.release();
        assertThat(catchUp.isDone()).isTrue();
    }
}
