package io.usher.node.agent.load;

import java.io.IOException;

/** Measures the load of a host. Used by one thread. */
public interface LoadSource extends AutoCloseable {

    /**
     * Returns the load since the previous call.
     *
     * @throws IOException if the load cannot be read
     */
    LoadSample sample() throws IOException;

    /** Stops helpers of the source; does nothing by default. */
    @Override
    default void close() {}
}
