package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TickRequestsTest {

    private static final Duration NEVER = Duration.ofDays(1);

    private final TickRequests requests = new TickRequests(Duration.ZERO, NEVER);
    private final AtomicInteger work = new AtomicInteger();
    private final AtomicInteger seen = new AtomicInteger();
    private final Thread timer = new Thread(this::tickUntilInterrupted);

    @AfterEach
    void endTheTimer() {
        timer.interrupt();
    }

    @Test
    void sleepsUntilATickIsRequested() {
        work.set(1);
        timer.start();
        await().until(() -> timer.getState() == Thread.State.TIMED_WAITING);
        assertThat(seen).hasValue(0);

        requests.request();

        await().until(() -> seen.get() == 1);
    }

    @Test
    void losesNoRequestThatComesWhileItWakesUpOrTicks() throws InterruptedException {
        timer.start();
        for (int round = 0; round < 500; round++) {
            for (int burst = 0; burst <= round; burst++) {
                work.incrementAndGet();
                requests.request();
            }
            while (seen.get() != work.get()) {
                Thread.sleep(0, 1);
            }
        }
    }

    @Test
    void ticksWithoutARequestAfterTheLongestPause() throws InterruptedException {
        long begin = System.nanoTime();

        new TickRequests(NEVER, Duration.ofMillis(5)).await();

        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(5));
    }

    private void tickUntilInterrupted() {
        try {
            while (true) {
                requests.await();
                seen.set(work.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
