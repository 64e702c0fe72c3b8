package io.usher.core.command;

/**
 * Checks the workload of every pool, and advises where it has called for more hosts or fewer for long enough. Proposed
 * by the primary; harmless when there is no advice.
 */
public record ReviewScaling() implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Records only what is new. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
