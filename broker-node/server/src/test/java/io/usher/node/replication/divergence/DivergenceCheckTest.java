package io.usher.node.replication.divergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.replication.client.FakeLink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of b1, which has the digest "a" in term 2 at revision 10. */
class DivergenceCheckTest {

    private final FakeLink link = new FakeLink();
    private final Own own = new Own();
    private final List<String> stops = new ArrayList<>();
    private GroupMembers members = new GroupMembers(peers("b1", "b2", "b3"), List.of());
    private Optional<BrokerId> primary = Optional.of(new BrokerId("b2"));
    private long nanos;
    private final Deque<Runnable> firstTicks = new ArrayDeque<>();

    private final DivergenceCheck check = new DivergenceCheck(
            new DivergenceCheck.Group("group", new BrokerId("b1"), () -> members, () -> primary),
            own,
            link,
            stops::add,
            () -> nanos);

    private static final class Own implements OwnFingerprints {
        private final List<Long> asked = new ArrayList<>();
        private long applied = 10;
        private Duration cost = Duration.ZERO;
        private boolean isCatchingUp;

        @Override
        public boolean isCatchingUp() {
            return isCatchingUp;
        }

        @Override
        public long applied() {
            return applied;
        }

        @Override
        public CompletionStage<Fingerprint> fingerprint(long revision) {
            asked.add(revision);
            return CompletableFuture.completedFuture(parse("2a"));
        }

        @Override
        public Duration cost() {
            return cost;
        }
    }

    /** An answer is a term and a digest, a term alone, "?" for neither, or "-" for none at all. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all agree,                                   2a 2a,       false, false",
        "the majority has another state,              2b 2b,       true,  true",
        "the majority has an entry of another term,   3 3b,        true,  true",
        "the odd one is another broker,               2a 2b,       false, true",
        "all three differ,                            2b 2c,       false, true",
        "one differs and the other is down or older,  2b -,        false, true",
        "the others are down or older,                - -,         false, false",
        "the others have passed the revision,         2 2,         false, false",
        "the others have it only in a snapshot,       ? ?,         false, false",
        "two of five differ,                          2b 2b - -,   false, true",
        "three of five differ,                        2b 2b 2b 2a, true,  true"
    })
    void stopsOnlyWhenAMajorityAgreesOnSomethingElse(String story, String answers, boolean stop, boolean warn) {
        String[] all = answers.split(" ", -1);
        members = new GroupMembers(peers("b1", "b2", "b3", "b4", "b5").subList(0, all.length + 1), List.of());
        answer(all);

        tick(1);

        assertThat(!stops.isEmpty()).as(story).isEqualTo(stop);
        assertThat(check.warning().isPresent()).as(story).isEqualTo(warn);
    }

    @Test
    void computesNoDigestWhileItCatchesUp() {
        answer("2a", "2a");
        own.isCatchingUp = true;
        tick(3);
        assertThat(own.asked).isEmpty();

        own.isCatchingUp = false;
        tick(1);
        assertThat(own.asked).containsExactly(10L);
    }

    @Test
    void aStandbyIsJudgedByTheVoters() {
        members = new GroupMembers(peers("b2"), peers("b1"));
        answer("2b");

        tick(1);

        assertThat(stops).singleElement().asString().contains("differs from that of [b2]", "usher broker remove b1");
    }

    @ParameterizedTest
    @CsvSource({"9, true", "10, false", "11, false"})
    void stopsWhenItHasAppliedMoreThanThePrimaryHasCommitted(long committed, boolean stop) {
        answer("?", "?");
        tick(1);
        // What it applies after the question is no proof.
        own.applied = 12;

        link.readIndexes().get(0).complete(committed);

        assertThat(!stops.isEmpty()).isEqualTo(stop);
    }

    @Test
    void theWarningEndsWhenTheOddBrokerIsRemoved() {
        answer("2a", "2b");
        tick(1);
        assertThat(check.warning().orElseThrow().toString()).contains("[b3]");

        members = members.without(new BrokerId("b3"));

        assertThat(check.warning()).isEmpty();
    }

    @Test
    void asksForARevisionAheadOnABusySite() {
        answer("2a", "2a");
        own.applied = 110;

        tick(1);

        assertThat(own.asked).containsExactly(210L);
    }

    @Test
    void comparesEveryHalfMinuteAndLessOftenWhereThatIsCostly() {
        answer("2a", "-");
        tick(60);
        assertThat(own.asked).hasSize(2);

        own.cost = Duration.ofSeconds(1);
        tick(200);
        assertThat(own.asked).hasSize(3);
    }

    @Test
    void comparesAtOnceAfterItWasAwayButNotAfterAFailover() {
        answer("2a", "2a");
        tick(1);

        withoutPrimary(1);
        assertThat(own.asked).hasSize(1);

        withoutPrimary(5);
        assertThat(own.asked).hasSize(2);
    }

    @Test
    void triesAgainSoonAndThenAtTheUsualPace() {
        answer("-", "-");

        tick(31);
        assertThat(own.asked).hasSize(5);

        tick(60);
        assertThat(own.asked).hasSize(7);
    }

    @ParameterizedTest
    @CsvSource({"2a, -, 1, true", "2b, 2b, 1, false", "2, 2, 3, true", "-, -, 3, true"})
    void servesAfterItsFirstComparisonUnlessItHasDiverged(String b2, String b3, int attempts, boolean serves) {
        answer(b2, b3);
        CompletableFuture<Void> passed = first(check::compareNow);
        assertThat(passed).isNotDone();

        while (!firstTicks.isEmpty()) {
            firstTicks.remove().run();
        }

        assertThat(own.asked).hasSize(attempts);
        assertThat(passed.isDone()).isEqualTo(serves);
    }

    @Test
    void theFirstComparisonDoesNotWaitForAFrozenVoter() {
        answer("2a");
        link.frozen().add(new BrokerId("b3"));

        assertThat(check.compareNow(10)).isCompletedWithValue(FirstComparison.Verdict.CONFIRMED);
    }

    @Test
    void theFirstComparisonDoesNotWaitForARevisionThatNeverComes() {
        answer("2a", "2a");
        CompletableFuture<Void> passed =
                first(revision -> revision > own.applied ? new CompletableFuture<>() : check.compareNow(revision));
        own.applied = 15;
        firstTicks.remove().run();
        assertThat(passed).isNotDone();

        firstTicks.remove().run();

        assertThat(passed).isCompleted();
    }

    @Test
    void theFirstComparisonTimesOutWhenDigestsAreSlow() {
        CompletableFuture<Void> passed = first(revision -> new CompletableFuture<>());
        nanos += FirstComparison.TIMEOUT.toNanos() - 1;
        firstTicks.remove().run();
        assertThat(passed).isNotDone();

        nanos++;
        firstTicks.remove().run();

        assertThat(passed).isCompleted();
    }

    private CompletableFuture<Void> first(LongFunction<CompletionStage<FirstComparison.Verdict>> compare) {
        return new FirstComparison(own::applied, compare, firstTicks::add, () -> nanos)
                .whenPassed()
                .toCompletableFuture();
    }

    private void withoutPrimary(int ticks) {
        primary = Optional.empty();
        tick(ticks);
        primary = Optional.of(new BrokerId("b3"));
        tick(1);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            check.tick();
            nanos += DivergenceCheck.TICK.toNanos();
        }
    }

    /** The answers of b2, b3 and so on. */
    private void answer(String... answers) {
        for (int i = 0; i < answers.length; i++) {
            if (!answers[i].equals("-")) {
                link.fingerprints().put(new BrokerId("b" + (i + 2)), parse(answers[i]));
            }
        }
    }

    private static Fingerprint parse(String text) {
        return text.equals("?")
                ? Fingerprint.UNKNOWN
                : new Fingerprint(
                        OptionalLong.of(Long.parseLong(text.substring(0, 1))),
                        Optional.of(text.substring(1)).filter(digest -> !digest.isEmpty()));
    }

    private static List<Peer> peers(String... ids) {
        return Arrays.stream(ids)
                .map(id -> new Peer(new BrokerId(id), id + ":7401", id + ":7402"))
                .toList();
    }
}
