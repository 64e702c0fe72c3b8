package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static final Duration BASE = Duration.ofSeconds(3);

    private final Backoff backoff = new Backoff(new Random(7));

    @Test
    void comesBackSoonerToBrokersThatAreGoneThanToBusyOnes() {
        Duration gone = Duration.ZERO;
        Duration busy = Duration.ZERO;
        for (int i = 0; i < 12; i++) {
            gone = backoff.afterGone();
            busy = backoff.afterBusy();
        }

        assertThat(gone).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
        assertThat(busy).isBetween(Duration.ofSeconds(15), Duration.ofSeconds(30));
    }

    @Test
    void listensLongerAfterEveryBusyBroker() {
        assertThat(backoff.timeout(BASE)).isEqualTo(BASE);
        backoff.afterBusy();
        assertThat(backoff.timeout(BASE)).isEqualTo(BASE.multipliedBy(2));
        for (int i = 0; i < 9; i++) {
            backoff.afterBusy();
        }
        assertThat(backoff.timeout(BASE)).isEqualTo(BASE.multipliedBy(8));
    }

    @Test
    void startsOverAfterABrokerThatServedForAWhileOnly() {
        for (int i = 0; i < 9; i++) {
            backoff.afterBusy();
        }

        backoff.servedFor(Duration.ofSeconds(1));
        assertThat(backoff.afterBusy()).isGreaterThan(Duration.ofSeconds(10));

        backoff.servedFor(Duration.ofSeconds(10));
        assertThat(backoff.timeout(BASE)).isEqualTo(BASE);
        assertThat(backoff.afterGone()).isLessThanOrEqualTo(Duration.ofMillis(50));
    }

    @Test
    void comesAgainSoonOnceItWasServed() {
        backoff.servedFor(Duration.ofSeconds(10));
        Duration longest = Duration.ZERO;
        for (int i = 0; i < 100; i++) {
            Duration wait = backoff.afterBusy();
            longest = wait.compareTo(longest) > 0 ? wait : longest;
        }

        assertThat(longest).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(5));
        assertThat(backoff.timeout(BASE)).isEqualTo(BASE.multipliedBy(2));
    }

    /** An agent finds the port closed many times in the seconds that brokers take to start. */
    @Test
    void isNotPatientWithBusyBrokersBecauseOthersWereGone() {
        for (int i = 0; i < 20; i++) {
            backoff.afterGone();
        }

        assertThat(backoff.afterBusy()).isLessThanOrEqualTo(Duration.ofMillis(50));
    }
}
