package io.usher.node.rdp;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits how many connections start at a time; the others wait in order. Their number is bounded by the listener's
 * limit on waiting connections. Safe for use by several threads.
 */
final class ConnectionThrottle {
    private final int maximumStarting;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int starting;

    ConnectionThrottle(int maximumStarting) {
        this.maximumStarting = maximumStarting;
    }

    /** Runs a start now or when its turn comes, on any thread. Each run is followed by one {@link #started()}. */
    void enter(Runnable start) {
        synchronized (this) {
            if (starting >= maximumStarting) {
                waiting.add(start);
                return;
            }
            starting++;
        }
        start.run();
    }

    /** Records that one start has ended, successful or not, and runs the next one. */
    void started() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                starting--;
                return;
            }
        }
        next.run();
    }
}
