package io.usher.node.replication;

/**
 * Stops the broker for good. Called when continuing could give wrong answers: a broken invariant, a log that cannot be
 * written, an entry that cannot be read. Another broker takes over; this one restarts from its durable state.
 */
public interface FaultHandler {

    /**
     * Halts the process. Called from any thread, perhaps several times.
     *
     * @param what what went wrong, with the index of the log where there is one
     */
    void halt(String what, Throwable cause);

    /**
     * The other brokers have reported that this broker has no vote: it was removed, or it became a standby while it was
     * away. Its log is closed. Called from any thread; the broker has to start again, and to hear from them before it
     * asks for votes.
     */
    void lostItsVote();

    /**
     * The state of this broker differs from that of the majority. It has to end, and its directory refuses another
     * start. Called from any thread, perhaps several times.
     *
     * @param why in words for an operator, with the recovery
     */
    void diverged(String why);
}
