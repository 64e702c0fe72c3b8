package io.usher.node.primary;

import io.usher.node.process.NanoClock;
import java.time.Duration;

/**
 * Measures how long this primary has been reachable by hosts and clients, counted from the start of the term or from
 * the last suspension of the machine. Thread-safe.
 */
final class ListeningTime {

    /** A broker that did not tick for so long did not hear anything either. */
    static final Duration STANDSTILL = Duration.ofSeconds(2);

    private final NanoClock clock;
    private long since;
    private long lastTick;

    /** Begins now. Call {@link #tick} from now on, several times in {@link #STANDSTILL}. */
    ListeningTime(NanoClock clock) {
        this.clock = clock;
        this.since = clock.nanoTime();
        this.lastTick = since;
    }

    synchronized void tick() {
        long now = clock.nanoTime();
        if (isStandstill(now)) {
            since = now;
        }
        lastTick = now;
    }

    /** Zero when the machine may have been suspended since the last tick. */
    synchronized Duration time() {
        long now = clock.nanoTime();
        return isStandstill(now) ? Duration.ZERO : Duration.ofNanos(now - since);
    }

    private boolean isStandstill(long now) {
        return now - lastTick > STANDSTILL.toNanos();
    }
}
