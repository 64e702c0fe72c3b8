package io.usher.node.replication.raft;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets a timer sleep until a tick is requested. No request is lost: each is followed by a tick that begins after it.
 * Thread-safe; one thread waits.
 */
final class TickRequests {

    private final Semaphore requests = new Semaphore(0);
    private final Duration delay;
    private final Duration longest;

    /**
     * @param delay from a request to its tick, which is also the least time between two ticks
     * @param longest time without a request after which a tick is due all the same
     */
    TickRequests(Duration delay, Duration longest) {
        this.delay = delay;
        this.longest = longest;
    }

    /** Requests a tick. Every command passes here, so a request that is already open is only read. */
    void request() {
        if (requests.availablePermits() == 0) {
            requests.release();
        }
    }

    /** Waits until the next tick is due. */
    void await() throws InterruptedException {
        if (requests.tryAcquire(longest.toNanos(), TimeUnit.NANOSECONDS)) {
            TimeUnit.NANOSECONDS.sleep(delay.toNanos());
            // The tick that follows serves all requests up to here.
            requests.drainPermits();
        }
    }
}
