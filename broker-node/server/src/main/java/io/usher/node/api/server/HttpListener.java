package io.usher.node.api.server;

import java.io.IOException;

/** Another listener for the calls of an {@link ApiPort}, open while that listens. Thread-safe. */
public interface HttpListener extends AutoCloseable {

    /** Creates one each time that the port starts to listen. */
    @FunctionalInterface
    interface Plan {

        /** No further listener. */
        Plan NONE = calls -> new HttpListener() {
            @Override
            public void open() {}

            @Override
            public void beginStop() {}

            @Override
            public void close() {}
        };

        /** Creates a listener that is not open yet. */
        HttpListener to(UnaryDispatcher calls);
    }

    /**
     * Starts to accept calls.
     *
     * @throws IOException when it cannot listen; says what to do
     */
    void open() throws IOException;

    /** Accepts no new connections, while calls in progress continue. */
    void beginStop();

    /** Ends every connection. Does nothing if it was never opened, or is closed. */
    @Override
    void close();
}
