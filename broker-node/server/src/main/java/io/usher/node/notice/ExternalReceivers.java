package io.usher.node.notice;

import java.util.concurrent.Executor;

/**
 * The external receivers of notifications, and the threads that may block on them.
 *
 * @param threads threads that may block until the receiver answers
 */
public record ExternalReceivers(Receiver receiver, Executor threads) {}
