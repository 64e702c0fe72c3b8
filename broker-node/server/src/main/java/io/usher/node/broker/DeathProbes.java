package io.usher.node.broker;

import io.usher.node.peer.DeathWatch;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Repeats each probe of a {@link DeathWatch} for a short time. The kernel closes the sockets of a killed process one
 * after the other, so its port may still accept the first probe. A survivor that misses the death does not stand for
 * election, while the others may leave that to it.
 */
final class DeathProbes implements Executor {

    /** Longer than a busy machine takes to close the sockets of a process. */
    static final Duration TIMEOUT = Duration.ofMillis(200);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Executor thread;
    private final LongSupplier nanoTime;
    private volatile boolean isConfirmed;

    /** @param thread runs one probe at a time, and may block */
    DeathProbes(Executor thread, LongSupplier nanoTime) {
        this.thread = thread;
        this.nanoTime = nanoTime;
    }

    @Override
    public void execute(Runnable probe) {
        thread.execute(() -> repeat(probe));
    }

    /** The running probe has found that the process has ended, and is not repeated. */
    void confirmed() {
        isConfirmed = true;
    }

    private void repeat(Runnable probe) {
        long end = nanoTime.getAsLong() + TIMEOUT.toNanos();
        isConfirmed = false;
        try {
            probe.run();
            while (!isConfirmed && nanoTime.getAsLong() - end < 0) {
                Thread.sleep(PAUSE.toMillis());
                probe.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
