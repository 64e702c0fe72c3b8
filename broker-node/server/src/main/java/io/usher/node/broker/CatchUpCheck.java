package io.usher.node.broker;

import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;

/**
 * Finds out when a broker that has started has applied everything that was committed before its start. Once true, this
 * stays true. Thread-safe.
 */
final class CatchUpCheck {

    /** How long to wait before the next check. */
    static final Duration TICK = Duration.ofMillis(200);

    /** Long, since each new question raises the index that a lagging broker has to reach. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ReplicatedBroker broker;
    private volatile boolean isAsking;
    private volatile boolean isDone;

    CatchUpCheck(ReplicatedBroker broker) {
        this.broker = broker;
    }

    /** Whether everything that was committed before the start has been applied here. */
    boolean isDone() {
        return isDone;
    }

    /** Called periodically, never by two threads at a time. */
    void tick() {
        if (isDone || isAsking) {
            return;
        }
        isAsking = true;
        broker.read(Freshness.LINEARIZABLE, Deadline.after(TIMEOUT), view -> true)
                .whenComplete((found, failure) -> {
                    isDone = failure == null;
                    isAsking = false;
                });
    }
}
