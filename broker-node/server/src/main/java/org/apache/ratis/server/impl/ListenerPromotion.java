package org.apache.ratis.server.impl;

import java.util.Arrays;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/**
 * Resolves a deadlock of Ratis 3.3 in a listener that becomes a voter. The thread that appends the new configuration
 * holds the server's lock while it waits for the listener's election timer to end. If that timer has just fired, it
 * waits for the same lock. A stopped timer does nothing once it has the lock, so it is safe not to wait for it.
 *
 * <p>Reproduced by {@code ListenerPromotionTest}. Remove when Ratis no longer holds the server's lock while it waits
 * for a {@code FollowerState} to stop.
 */
public final class ListenerPromotion {

    private ListenerPromotion() {}

    /** Ends the wait for every election timer that is stopped and blocked. Takes no lock; call it periodically. */
    public static void unblock(RaftServer.Division division) {
        if (division instanceof RaftServerImpl server) {
            ThreadGroup group = server.getThreadGroup();
            Thread[] threads = new Thread[group.activeCount()];
            int count = group.enumerate(threads);
            // Read after the threads: a timer becomes the current one before it starts, so any other has been stopped.
            Optional<FollowerState> current = server.getRole().getFollowerState();
            Arrays.stream(threads, 0, count)
                    .filter(thread -> thread.getState() == Thread.State.BLOCKED)
                    .filter(FollowerState.class::isInstance)
                    .map(FollowerState.class::cast)
                    .filter(timer -> !current.equals(Optional.of(timer)))
                    .forEach(timer -> timer.stopRunning().complete(null));
        }
    }
}
