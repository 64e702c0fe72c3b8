package io.usher.node.api.watch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Gives watches their turns to send, in order and at a limited rate, so that they leave the processors to assignments.
 * A few watches never wait. Of many, each sends several revisions in a turn, which then share their packets.
 * Thread-safe.
 */
final class WatchTurns implements Executor {

    static final int AT_A_TIME = 16;

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Executor atOnce;
    private final Executor afterPause;

    /** Each watch is here once at most. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private boolean running;

    WatchTurns(Executor thread) {
        this(thread, CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, thread));
    }

    WatchTurns(Executor atOnce, Executor afterPause) {
        this.atOnce = atOnce;
        this.afterPause = afterPause;
    }

    /** @param turn must not throw */
    @Override
    public void execute(Runnable turn) {
        synchronized (this) {
            waiting.add(turn);
            if (running) {
                return;
            }
            running = true;
        }
        atOnce.execute(this::runNext);
    }

    private void runNext() {
        List<Runnable> turns = new ArrayList<>();
        synchronized (this) {
            while (turns.size() < AT_A_TIME && !waiting.isEmpty()) {
                turns.add(waiting.remove());
            }
        }
        turns.forEach(Runnable::run);
        if (turns.size() == AT_A_TIME) {
            afterPause.execute(this::runNext);
        } else if (goesOn()) {
            atOnce.execute(this::runNext);
        }
    }

    private synchronized boolean goesOn() {
        running = !waiting.isEmpty();
        return running;
    }
}
