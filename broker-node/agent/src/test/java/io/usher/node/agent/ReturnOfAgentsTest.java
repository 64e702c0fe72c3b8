package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * When 10,000 agents are back after a time without a primary, which they spent going from broker to broker. Time is
 * counted, not spent. One of the three machines never answers again, as after a power cut.
 */
class ReturnOfAgentsTest {
    private static final int AGENTS = 10_000;
    private static final int BROKERS = 3;
    private static final Duration SILENCE = Duration.ofSeconds(3);
    /** Brokers without a primary wait for one before they refuse. */
    private static final Duration REFUSAL = Duration.ofMillis(2_500);

    /** Brokers give them a minute. */
    @Test
    void agentsThatWereServedAreBackWithinSecondsHoweverLongItTook() {
        for (Duration outage : new Duration[] {
            Duration.ofSeconds(20), Duration.ofSeconds(45), Duration.ofMinutes(2), Duration.ofHours(1)
        }) {
            assertThat(latestReturn(outage, backoff -> backoff.servedFor(Duration.ofMinutes(1))))
                    .as("after %s", outage)
                    .isLessThan(Duration.ofSeconds(17));
        }
    }

    /** They would keep brokers busy that have never had time for them. */
    @Test
    void agentsThatWereNeverServedComeOneByOne() {
        assertThat(latestReturn(Duration.ofMinutes(10), backoff -> {})).isGreaterThan(Duration.ofSeconds(25));
    }

    private static Duration latestReturn(Duration outage, Consumer<Backoff> before) {
        return IntStream.range(0, AGENTS)
                .mapToObj(agent -> {
                    Backoff backoff = new Backoff(new Random(agent));
                    before.accept(backoff);
                    return timeToReturn(backoff, agent, outage);
                })
                .max(Duration::compareTo)
                .orElseThrow();
    }

    /** Brokers are dead for the first half of the outage, and without a primary for the second. */
    private static Duration timeToReturn(Backoff backoff, int firstBroker, Duration outage) {
        Duration now = Duration.ZERO;
        for (int broker = firstBroker; ; broker++) {
            boolean isDead = broker % BROKERS == 0;
            if (isDead) {
                now = now.plus(backoff.timeout(SILENCE)).plus(backoff.afterBusy());
            } else if (now.compareTo(outage.dividedBy(2)) < 0) {
                now = now.plus(backoff.afterGone());
            } else if (now.plus(REFUSAL).compareTo(outage) < 0) {
                now = now.plus(REFUSAL).plus(backoff.afterBusy());
            } else {
                return now.compareTo(outage) < 0 ? Duration.ZERO : now.minus(outage);
            }
        }
    }
}
