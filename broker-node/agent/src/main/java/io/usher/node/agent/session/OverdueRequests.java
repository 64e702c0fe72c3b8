package io.usher.node.agent.session;

import io.usher.node.process.BootClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Remembers when each key was first requested without success. Thread-safe. */
public final class OverdueRequests {
    private final BootClock clock;
    private final Map<String, Duration> times = new HashMap<>();

    public OverdueRequests(BootClock clock) {
        this.clock = clock;
    }

    /** Records a request, and returns whether the first one was at least this long ago. */
    public synchronized boolean isOverdue(String what, Duration timeout) {
        Duration now = clock.sinceBoot();
        Duration first = times.computeIfAbsent(what, unasked -> now);
        return now.minus(first).compareTo(timeout) >= 0;
    }

    /** Whether it was requested before. */
    public synchronized boolean isAsked(String what) {
        return times.containsKey(what);
    }

    /** Forgets a request, so that the next one counts as the first. */
    public synchronized void forget(String what) {
        times.remove(what);
    }

    /** Forgets all requests except these. */
    public synchronized void retain(Set<String> standing) {
        times.keySet().retainAll(standing);
    }
}
