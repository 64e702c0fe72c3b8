package io.usher.core.command;

/**
 * Executes everything that is due by log time: ends PENDING sessions whose lease is over, in order of deadline and id,
 * and counts that against their hosts; forgets failed logons of long ago; logs off sessions that have been unattended
 * for too long; gives up actions without a timely result; removes bindings of hosts that were not used for long.
 * Proposed by the primary; harmless when nothing is due.
 *
 * @param limit most sessions to end, to log off, hosts to forgive and actions to give up in one command, 1 to 10000
 */
public record ExpireLeases(int limit) implements Command {

    public ExpireLeases {
        if (limit < 1 || limit > 10_000) {
            throw new IllegalArgumentException("limit must be 1 to 10000, found " + limit);
        }
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Ends only leases that are due. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
