package io.usher.core.command;

import io.usher.core.model.broker.BrokerId;

/** Removes a broker from the site. Proposed by the primary after the group has removed it. */
public record RemoveBroker(BrokerId id) implements Command {

    /** The id is never used again, so a repetition cannot remove another broker. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
