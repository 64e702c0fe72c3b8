package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.notification.Delivery;

/**
 * Records an attempt to deliver a notification. Proposed by the primary after each attempt; harmless for a notification
 * that is settled or gone.
 *
 * @param problem why the attempt failed, at most 200 characters; empty when it did not
 */
public record RecordDelivery(LogPosition notification, String problem) implements Command {

    public RecordDelivery {
        Delivery.requireProblem(problem);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
