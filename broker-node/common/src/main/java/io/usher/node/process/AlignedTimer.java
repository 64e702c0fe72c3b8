package io.usher.node.process;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a task at the multiples of its interval. Tasks of a process thus fall due together and share one wake-up of
 * the thread, which costs an idle process more than most tasks do. Missed runs are skipped.
 */
public final class AlignedTimer {

    private final ScheduledExecutorService threads;
    private final long intervalNanos;
    private final Runnable task;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    private AlignedTimer(ScheduledExecutorService threads, Duration interval, Runnable task) {
        this.threads = threads;
        this.intervalNanos = interval.toNanos();
        this.task = task;
    }

    /**
     * Runs a task now, and again until the result is cancelled or the threads end; never twice at the same time.
     *
     * @param task must not throw
     */
    public static Future<?> repeat(ScheduledExecutorService threads, Duration interval, Runnable task) {
        AlignedTimer timer = new AlignedTimer(threads, interval, task);
        var _ = threads.schedule(timer::run, 0, TimeUnit.NANOSECONDS);
        return timer.end;
    }

    private void run() {
        if (!end.isCancelled()) {
            task.run();
            long rest = intervalNanos - Math.floorMod(System.nanoTime(), intervalNanos);
            // A stopped executor rejects the task, which ends the repetition.
            var _ = threads.schedule(this::run, rest, TimeUnit.NANOSECONDS);
        }
    }
}
