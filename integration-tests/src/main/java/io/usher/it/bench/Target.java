package io.usher.it.bench;

/** A target for calls that do not block. Thread-safe. */
interface Target extends AutoCloseable {

    /**
     * Sends one call and returns at once.
     *
     * @param done notified of the answer
     */
    void ask(Done done);

    /** Closes its connections. */
    @Override
    void close();

    /** Receives the result of one call. */
    interface Done {

        /** The call succeeded. */
        void answered();

        /** The call failed, or its outcome is unknown. */
        void failed(Throwable cause);
    }
}
