package io.usher.core.command;

import io.usher.core.model.session.QueueEntryId;

/** Gives up a place in the queue, at the request of the client or an operator. */
public record LeaveQueue(QueueEntryId id) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
