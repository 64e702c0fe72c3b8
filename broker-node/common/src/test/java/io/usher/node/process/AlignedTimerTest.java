package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AlignedTimerTest {

    private static final Duration INTERVAL = Duration.ofDays(1_000);

    private record Planned(Runnable task, long at) {}

    private final Queue<Planned> planned = new ArrayDeque<>();
    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            planned.add(new Planned(task, System.nanoTime() + unit.toNanos(delay)));
            return super.schedule(() -> {}, 0, unit);
        }
    };
    private int runs;

    @AfterEach
    void endTheThreads() {
        threads.shutdownNow();
    }

    @Test
    void runsAtOnceAndThenAtTheNextMultipleOfItsInterval() {
        var _ = AlignedTimer.repeat(threads, INTERVAL, () -> runs++);
        assertThat(planned.element().at() - System.nanoTime()).isNotPositive();
        long multiple = (Math.floorDiv(System.nanoTime(), INTERVAL.toNanos()) + 1) * INTERVAL.toNanos();

        planned.remove().task().run();

        assertThat(runs).isOne();
        assertThat(Duration.ofNanos(planned.element().at() - multiple)).isBetween(Duration.ZERO, Duration.ofSeconds(5));
    }

    @Test
    void endsWhenItIsCancelled() {
        Future<?> timer = AlignedTimer.repeat(threads, INTERVAL, () -> runs++);
        planned.remove().task().run();

        timer.cancel(false);
        planned.remove().task().run();

        assertThat(runs).isOne();
        assertThat(planned).isEmpty();
    }
}
