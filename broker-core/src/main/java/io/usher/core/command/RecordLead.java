package io.usher.core.command;

import io.usher.core.model.broker.BrokerId;

/**
 * Records that a broker leads the site. Proposed by each new primary, in its own term, and again when it still leads
 * although it was to transfer the leadership: from feature level 2 on that withdraws all {@link PromoteBroker
 * promotions} that are ordered.
 *
 * @param term its Raft term, not negative
 */
public record RecordLead(BrokerId id, long term) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public RecordLead {
        if (term < 0) {
            throw new IllegalArgumentException("a term must not be negative, found " + term);
        }
    }

    /** Terms rise, and a repetition changes nothing. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
