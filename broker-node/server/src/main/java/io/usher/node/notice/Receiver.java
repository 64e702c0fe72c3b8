package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import java.util.Optional;

/** Delivers notifications to people. Blocks for at most {@link #SECONDS} for each target. */
@FunctionalInterface
public interface Receiver {

    /** Time limit of one attempt. */
    int SECONDS = 10;

    /**
     * Delivers a notification.
     *
     * @return why it was not delivered, in a few words that every user may read: without a webhook's address, headers
     *     and answer, which may hold secrets; empty when it was delivered
     */
    Optional<String> tell(Message message);

    /** Delivers a resolution to those targets that have its problem, while others still refuse that. */
    default void resolveEarly(Message problem, Message resolution) {}
}
