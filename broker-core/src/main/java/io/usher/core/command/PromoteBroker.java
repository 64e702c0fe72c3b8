package io.usher.core.command;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.LeadCause;

/**
 * Orders that a broker becomes the primary. Proposed by the primary right before a leadership transfer, so that the log
 * contains the reason.
 *
 * @param leadCause the reason; any except an election
 */
public record PromoteBroker(BrokerId id, LeadCause leadCause) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public PromoteBroker {
        if (leadCause == LeadCause.ELECTION) {
            throw new IllegalArgumentException("an election is not a valid cause for a promotion");
        }
    }

    /** The order is recorded once; later elections do not depend on it. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
