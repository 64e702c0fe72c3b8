package io.usher.core.command;

/**
 * Removes places from the queue whose deadline has passed or whose client is gone, by log time, in order of time and
 * id. Proposed by the primary; harmless when nothing is due.
 *
 * @param limit most places to remove in one command, 1 to 10000
 */
public record ExpireQueue(int limit) implements Command {

    public ExpireQueue {
        if (limit < 1 || limit > 10_000) {
            throw new IllegalArgumentException("limit must be 1 to 10000, found " + limit);
        }
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Ends only places that are due. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
