package io.usher.node.primary;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.process.NanoClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Records how long each other broker has been continuously ready to take over, as seen by this primary. A new primary
 * starts with no records. Not thread-safe.
 */
final class FailoverReadiness {

    private final NanoClock clock;
    private final Map<BrokerId, Long> since = new HashMap<>();

    FailoverReadiness(NanoClock clock) {
        this.clock = clock;
    }

    /**
     * Called at every tick.
     *
     * @param able brokers that can take over at present
     */
    void saw(Set<BrokerId> able) {
        since.keySet().retainAll(able);
        long now = clock.nanoTime();
        able.forEach(broker -> since.putIfAbsent(broker, now));
    }

    /** How long the broker has been ready to take over; zero if it is not. */
    Duration of(BrokerId broker) {
        Long began = since.get(broker);
        return began == null ? Duration.ZERO : Duration.ofNanos(clock.nanoTime() - began);
    }
}
