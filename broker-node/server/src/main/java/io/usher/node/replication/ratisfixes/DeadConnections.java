package io.usher.node.replication.ratisfixes;

import java.io.IOException;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;

/**
 * Replaces connections of Ratis that are dead.
 *
 * <p>No test reproduces the wait that the interrupt avoids: {@code DeadConnectionTest} passes without the interrupt.
 * Remove when Ratis can reset a connection without waiting for the old one to shut down.
 */
public final class DeadConnections {

    private DeadConnections() {}

    /** Reopens the connections to another broker, and closes the old ones at once. */
    public static void replace(RaftServerRpc connections, RaftPeerId other) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        // Ratis would continue to use the old connections until it has waited for their end. On an interrupted thread
        // it does not wait.
        Thread.currentThread().interrupt();
        try {
            connections.handleException(other, new IOException("the connections are dead"), true);
        } finally {
            if (!wasInterrupted) {
                var _ = Thread.interrupted();
            }
        }
    }
}
