package io.usher.node.replication.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeadershipCheckTest {

    private static final BrokerId SELF = new BrokerId("b1");
    private static final Deadline SOON = Deadline.after(Duration.ofMinutes(1));
    private static final long TERM = 5;

    private final FakeLink link = new FakeLink();

    private LeadershipCheck among(List<List<Peer>> electorates) {
        return new LeadershipCheck(SELF, () -> electorates, (voter, deadline) -> link.term(voter, "group", deadline));
    }

    private CompletableFuture<Void> check(List<List<Peer>> electorates) {
        return confirm(among(electorates));
    }

    private static CompletableFuture<Void> confirm(LeadershipCheck check) {
        return check.confirm(TERM, SOON).toCompletableFuture();
    }

    private static List<Peer> voters(String... ids) {
        return Stream.of(ids)
                .map(id -> new Peer(new BrokerId(id), id + ":1", id + ":2"))
                .toList();
    }

    private void says(String broker, long term) {
        asked(broker).complete(term);
    }

    private void isAway(String broker) {
        asked(broker).completeExceptionally(new IllegalStateException("connection refused"));
    }

    private CompletableFuture<Long> asked(String broker) {
        return Objects.requireNonNull(link.terms().get(new BrokerId(broker)), () -> broker + " was not asked");
    }

    @Test
    void needsNobodyWhenItVotesAlone() {
        assertThat(check(List.of(voters("b1")))).isCompleted();
    }

    @Test
    void waitsForAMajorityAndNoLonger() {
        CompletableFuture<Void> check = check(List.of(voters("b1", "b2", "b3", "b4", "b5")));
        says("b2", TERM);
        assertThat(check).as("two of five").isNotDone();
        isAway("b3");
        // It has not heard of the present term, so it has not voted in a later one either.
        says("b4", TERM - 1);
        assertThat(check).as("three of five").isCompleted();
    }

    @Test
    void failsOnceAMajorityMayHaveElectedAnother() {
        CompletableFuture<Void> check = check(List.of(voters("b1", "b2", "b3")));
        says("b2", TERM + 1);
        assertThat(check).as("one of three in a later term").isNotDone();
        isAway("b3");
        assertThat(check).isCompletedExceptionally();
    }

    @Test
    void needsBothMajoritiesWhileTheGroupChanges() {
        CompletableFuture<Void> check = check(List.of(voters("b1", "b4", "b5"), voters("b1", "b2", "b3")));
        says("b4", TERM);
        says("b5", TERM);
        assertThat(check).as("nobody of the old group").isNotDone();
        says("b2", TERM);
        assertThat(check).isCompleted();
    }

    @Test
    void asksASlowVoterNoMoreThanItAnswers() {
        LeadershipCheck check = among(List.of(voters("b1", "b2")));
        for (int i = 0; i < 4; i++) {
            assertThat(confirm(check)).isNotDone();
        }
        assertThat(confirm(check)).as("with four questions open").isCompletedExceptionally();
        says("b2", TERM);
        assertThat(confirm(check)).as("with three questions open").isNotDone();
    }

    @Test
    void asksNoMoreThanAMajorityNeedsUnlessTheyAreSlow() {
        LeadershipCheck check = among(List.of(voters("b1", "b2", "b3", "b4", "b5")));
        CompletableFuture<Void> first = confirm(check);
        assertThat(link.terms()).containsOnlyKeys(brokers("b2", "b3"));
        check.tick();
        assertThat(link.terms()).containsOnlyKeys(brokers("b2", "b3", "b4", "b5"));
        says("b4", TERM);
        says("b5", TERM);
        assertThat(first).isCompleted();
    }

    @Test
    void asksThoseFirstWhoHelpedAndHaveNothingElseToAnswer() {
        LeadershipCheck check = among(List.of(voters("b1", "b2", "b3", "b4", "b5")));
        assertThat(confirm(check)).isNotDone();
        isAway("b2");
        says("b4", TERM);
        link.terms().clear();
        assertThat(confirm(check)).isNotDone();
        assertThat(link.terms()).as("b2 was away, b3 is slow").containsOnlyKeys(brokers("b4", "b5"));
    }

    private static BrokerId[] brokers(String... ids) {
        return Stream.of(ids).map(BrokerId::new).toArray(BrokerId[]::new);
    }

    @Test
    void asksNobodyWhoHasNoTimeLeftToAnswer() {
        LeadershipCheck check = among(List.of(voters("b1", "b2", "b3")));
        var late = check.confirm(TERM, new Deadline(System.nanoTime())).toCompletableFuture();
        assertThat(late).isCompletedExceptionally();
        assertThat(link.terms()).isEmpty();
    }

    @Test
    void hasNoVoiceOfItsOwnWhereItDoesNotVote() {
        CompletableFuture<Void> check = check(List.of(voters("b2", "b3")));
        says("b2", TERM);
        assertThat(check).isNotDone();
        says("b3", TERM);
        assertThat(check).isCompleted();
    }
}
