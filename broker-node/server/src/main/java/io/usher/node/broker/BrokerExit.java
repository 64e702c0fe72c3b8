package io.usher.node.broker;

/** What happens to a broker that stops while its process keeps running. */
public sealed interface BrokerExit {

    /**
     * The broker starts again.
     *
     * @param why in words
     * @param longTimeouts whether it must hear from the other brokers before it asks for votes
     */
    record Again(String why, boolean longTimeouts) implements BrokerExit {}

    /** The broker no longer belongs to its site and ends. */
    record Over() implements BrokerExit {}
}
