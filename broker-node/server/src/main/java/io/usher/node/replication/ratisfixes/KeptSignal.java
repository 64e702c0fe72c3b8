package io.usher.node.replication.ratisfixes;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal that is kept until the next wait. The signal in Ratis 3.3 is lost if it arrives between the check for work
 * and the wait, and an entry is then sent with the next heartbeat. Thread-safe; one thread waits.
 *
 * <p>Reproduced by {@code KeptSignalTest} with {@link AwaitForSignal} in place of this class; no test provokes the race
 * in a running broker. Remove when that class keeps a signal that arrives before the wait.
 */
final class KeptSignal extends AwaitForSignal {

    private final Semaphore signals = new Semaphore(0);

    KeptSignal(Object name) {
        super(name);
    }

    @Override
    public void signal() {
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean isSignalled = time > 0 && signals.tryAcquire(time, unit);
        // The next check covers all signals so far.
        return signals.drainPermits() > 0 || isSignalled;
    }
}
