package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class LostContactsTest {

    private static final BrokerId OTHER = new BrokerId("b2");

    private final Map<BrokerId, Duration> heard = new TreeMap<>(Map.of(OTHER, Duration.ofMillis(50)));
    private final Deque<CompletableFuture<Void>> questions = new ArrayDeque<>();
    private final List<BrokerId> reopened = new ArrayList<>();
    private long now;
    private boolean cannotAsk;
    private final LostContacts contacts = new LostContacts(Duration.ofSeconds(1), () -> heard, new LostContacts.Line() {
        @Override
        public CompletionStage<?> ask(BrokerId broker) {
            if (cannotAsk) {
                throw new IllegalStateException("for a test");
            }
            questions.add(new CompletableFuture<>());
            long asked = ++now;
            return questions.getLast().whenComplete((answer, failure) -> {
                if (failure == null || failure instanceof TimeoutException) {
                    tell(failure == null, asked);
                }
            });
        }

        @Override
        public void reopen(BrokerId broker) {
            reopened.add(broker);
        }
    });

    private void tell(boolean isThere, long asked) {
        if (isThere) {
            contacts.answered(OTHER, asked);
        } else {
            contacts.unanswered(OTHER, asked);
        }
    }

    private void isSilentFor(int millis) {
        heard.put(OTHER, Duration.ofMillis(millis));
        contacts.tick();
    }

    private void doesNotAnswer() {
        questions.remove().completeExceptionally(new TimeoutException("nothing was heard"));
    }

    @Test
    void asksNobodyWhoIsHeard() {
        isSilentFor(900);
        assertThat(questions).isEmpty();
    }

    @Test
    void opensConnectionsAnewWhenALostBrokerAnswers() {
        isSilentFor(1_000);
        doesNotAnswer();
        isSilentFor(2_000);
        doesNotAnswer();
        isSilentFor(3_000);
        assertThat(reopened).isEmpty();
        questions.remove().complete(null);
        assertThat(reopened).containsExactly(OTHER);
        isSilentFor(4_000);
        questions.remove().complete(null);
        assertThat(reopened).as("nothing was lost since").containsExactly(OTHER);
    }

    /** Heartbeats have a connection of their own, which may be back before the one for the log. */
    @Test
    void opensThemAlsoWhenTheBrokerIsHeardAgainByItself() {
        isSilentFor(1_000);
        doesNotAnswer();
        isSilentFor(10);
        questions.remove().complete(null);
        assertThat(reopened).containsExactly(OTHER);
    }

    @Test
    void opensThemWhenAnybodyFoundTheBrokerLost() {
        tell(false, 1);
        assertThat(reopened).isEmpty();
        tell(true, 2);
        assertThat(reopened).containsExactly(OTHER);
    }

    /** It went out over the connection that was dead. */
    @Test
    void heedsNoQuestionThatIsOlderThanAnAnswer() {
        tell(false, 1);
        tell(true, 3);
        tell(false, 2);
        tell(true, 4);
        assertThat(reopened).containsExactly(OTHER);
    }

    @Test
    void hasMoreAndMorePatienceWithABrokerThatIsOnlyBusy() {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 1; second <= 60; second++) {
            isSilentFor(1_000 * second);
            questions.remove().complete(null);
            if (reopened.size() > seconds.size()) {
                seconds.add(second);
            }
        }
        assertThat(seconds).containsExactly(5, 10, 20, 40);
        isSilentFor(10);
        isSilentFor(5_000);
        questions.remove().complete(null);
        assertThat(reopened).as("silent anew").hasSize(5);
    }

    /** It may be sent a snapshot by now. */
    @Test
    void doesNotDisturbABrokerThatIsHeardAgainAfterItWasDown() {
        isSilentFor(6_000);
        questions.remove().completeExceptionally(new IOException("connection refused"));
        isSilentFor(10);
        tell(true, 2);
        assertThat(reopened).isEmpty();
    }

    @Test
    void hasOneQuestionOpenAtATime() {
        isSilentFor(1_000);
        isSilentFor(1_200);
        assertThat(questions).hasSize(1);
        doesNotAnswer();
        isSilentFor(1_400);
        assertThat(questions).hasSize(1);
    }

    @Test
    void asksAgainAfterAQuestionThatCouldNotBePut() {
        cannotAsk = true;
        assertThatThrownBy(() -> isSilentFor(1_000)).hasMessage("for a test");
        cannotAsk = false;
        isSilentFor(1_200);
        assertThat(questions).hasSize(1);
    }

    @Test
    void forgetsWhoIsNotToBeHeardAnyMore() {
        isSilentFor(1_000);
        doesNotAnswer();
        heard.clear();
        contacts.tick();
        isSilentFor(10);
        assertThat(questions).isEmpty();
    }
}
