package io.usher.node.rdp;

import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/**
 * Limits how many connections to each host start at a time; the others wait in order. Their number is bounded by the
 * listener's limit on waiting connections. Safe for use by several threads.
 */
final class ConnectionThrottle {

    private final int maximumStarting;
    private final Map<SocketAddress, Starts> hosts = new HashMap<>();

    private static final class Starts {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private int running;
    }

    ConnectionThrottle(int maximumStarting) {
        this.maximumStarting = maximumStarting;
    }

    /** Runs a start now or when its turn comes, on any thread. Each run is followed by one {@link #started}. */
    void enter(SocketAddress host, Runnable start) {
        synchronized (this) {
            Starts starts = hosts.computeIfAbsent(host, idle -> new Starts());
            if (starts.running >= maximumStarting) {
                starts.waiting.add(start);
                return;
            }
            starts.running++;
        }
        start.run();
    }

    /** Records that one start has ended, successful or not, and runs the next one. */
    void started(SocketAddress host) {
        Runnable next;
        synchronized (this) {
            Starts starts = Objects.requireNonNull(hosts.get(host));
            next = starts.waiting.poll();
            if (next == null) {
                if (--starts.running == 0) {
                    hosts.remove(host);
                }
                return;
            }
        }
        next.run();
    }
}
