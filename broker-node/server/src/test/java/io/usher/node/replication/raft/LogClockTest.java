package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogClockTest {

    /** Terms. */
    private static final long FORMER = 4;

    private static final long OWN = 5;

    private static final long WEEKS = 42 * 86_400_000L;

    private final AtomicLong wallMillis = new AtomicLong(100_000);
    private final AtomicLong nanos = new AtomicLong();
    private final LogClock clock = new LogClock(() -> Instant.ofEpochMilli(wallMillis.get()), nanos::get);

    @Test
    void passesAsRealTimeDoesWhenTheClockOfTheMachineIsSet() {
        pass(2_000);
        clock.now(OWN);
        wallMillis.addAndGet(86_400_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(102_000));
    }

    @Test
    void goesOnFromTheLastEntryWhenTheFormerPrimaryWasBehind() {
        clock.followsAnother();
        commit(40_000, FORMER);
        pass(1_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(41_550));
    }

    @Test
    void goesOnFromTheLastEntryWhenTheFormerPrimaryWasAhead() {
        clock.followsAnother();
        clock.applied(new LogTime(200_000), FORMER);
        pass(1_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(200_950));
    }

    @Test
    void agreesWithTheWallClockInTheEndWhenTheFormerPrimaryWasAhead() {
        clock.followsAnother();
        clock.applied(new LogTime(200_000), FORMER);
        pass(3_000_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(3_100_000));
    }

    /** A broker that starts again applies what is old, and then the entry that it has written. */
    @Test
    void goesOnFromTheFirstNewEntryWhateverWasReplayedBefore() {
        clock.followsAnother();
        clock.applied(new LogTime(40_000), FORMER);
        clock.applied(new LogTime(99_000), FORMER);
        pass(1_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(100_550));
    }

    @Test
    void doesNotRunAwayByItsOwnEntries() {
        clock.followsAnother();
        commit(40_000, FORMER);
        for (int entry = 0; entry < 100; entry++) {
            clock.applied(clock.now(OWN), FORMER);
        }

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(40_500));
    }

    @Test
    void takesTheTimeOfTheWallWhenTheWholeSiteStartsAgain() {
        clock.applied(new LogTime(40_000), FORMER);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(100_000));
    }

    @Test
    void goesOnFromTheLogWhenTheWholeSiteStartsAgainWithAClockThatWasSetBack() {
        clock.applied(new LogTime(200_000), FORMER);
        pass(1_000);
        clock.applied(clock.now(OWN), FORMER);
        pass(1_000);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(201_900));
    }

    /** Nothing is committed while the brokers cannot reach each other; who leads next applies what waited. */
    @Test
    void isAtTheClockWhenItLeadsAfterEntriesThatWaitedForAMajority() {
        clock.followsAnother();
        clock.applied(new LogTime(100_000), FORMER);
        pass(22_000);
        clock.applied(new LogTime(100_100), FORMER);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(122_000));
    }

    @Test
    void isAtTheClockWhenItLeadsAgainAfterItsOwnEntriesHaveWaited() {
        clock.now(FORMER);
        clock.followsAnother();
        pass(22_000);
        clock.applied(new LogTime(100_100), FORMER);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(122_000));
    }

    /** Another primary may have told an earlier time, and its deadlines count from there. */
    @Test
    void followsEveryNewPrimaryAlsoBack() {
        clock.followsAnother();
        commit(100_000, FORMER);
        pass(1_000);
        clock.applied(new LogTime(60_000), OWN);
        assertThat(clock.isUnsure()).isTrue();
        commit(60_000, OWN);
        assertThat(clock.isUnsure()).isFalse();
        pass(1_000);

        assertThat(clock.now(OWN + 1)).isEqualTo(new LogTime(61_550));
    }

    /** One whose clock is behind lets time pass a little slower, and is followed in it. */
    @Test
    void followsAPrimaryThatSlowsDown() {
        clock.followsAnother();
        long reported = 200_000;
        for (int entry = 0; entry < 1_000; entry++) {
            clock.applied(new LogTime(reported), FORMER);
            pass(1_000);
            reported += 950;
        }

        assertThat(clock.now(OWN).epochMillis()).isBetween(reported - 1, reported + 1);
    }

    /** The first primary commits what is in the log, and dies before it stamps anything. */
    @Test
    void isAtTheClockAfterAnOutageOfTheWholeSite() {
        pass(WEEKS);
        clock.followsAnother();
        clock.applied(new LogTime(100_000), FORMER);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(wallMillis.get()));
    }

    @Test
    void isAtTheClockAfterItWasCutOffAndHasCaughtUp() {
        clock.followsAnother();
        commit(100_000, FORMER);
        pass(WEEKS);
        clock.applied(new LogTime(wallMillis.get() - 86_400_000), FORMER);
        clock.applied(new LogTime(wallMillis.get() - 3_600_000), OWN);

        assertThat(clock.now(OWN + 1)).isEqualTo(new LogTime(wallMillis.get()));
    }

    @Test
    void isNotSetBackByAnAnswerThatTookLong() {
        clock.followsAnother();
        Consumer<LogTime> answer = clock.ask();
        pass(60_000);
        answer.accept(new LogTime(100_000));

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(160_000));
    }

    @ParameterizedTest
    @ValueSource(longs = {-30_000, 30_000})
    void approachesAWallClockThatWasCorrectedAfterTheStart(long step) {
        wallMillis.addAndGet(step);
        for (int second = 0; second < 600; second++) {
            long before = clock.now(OWN).epochMillis();
            pass(1_000);
            assertThat(clock.now(OWN).epochMillis() - before).isBetween(950L, 1_050L);
        }

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(wallMillis.get()));
    }

    @Test
    void beginsAnewWhenAnAdministratorHasSetTheTime() {
        clock.applied(new LogTime(WEEKS), FORMER);
        wallMillis.set(50_000);
        clock.forget();
        clock.applied(new LogTime(49_990), FORMER);

        assertThat(clock.now(OWN)).isEqualTo(new LogTime(50_000));
    }

    /** A command of this broker. */
    private void commit(long millis, long term) {
        Consumer<LogTime> answer = clock.ask();
        clock.applied(new LogTime(millis), term);
        answer.accept(new LogTime(millis));
    }

    private void pass(long millis) {
        wallMillis.addAndGet(millis);
        nanos.addAndGet(millis * 1_000_000);
    }
}
