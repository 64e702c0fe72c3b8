package io.usher.core.command;

import io.usher.core.model.pool.PoolId;

/**
 * Gives a free seat of a pool to the first user in its queue who can take it; before that, a waiting user whose own
 * session has become available gets that session. A user whose turn has come and who may no longer enter is refused.
 * Proposed by the primary, one command at a time, while there are such sessions or free seats; harmless when the queue
 * is empty.
 */
public record AdmitNext(PoolId pool) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Admits only users who have a seat by then: a repetition admits the next ones. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
