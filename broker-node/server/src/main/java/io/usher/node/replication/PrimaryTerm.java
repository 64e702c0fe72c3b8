package io.usher.node.replication;

import io.usher.core.command.Command;
import io.usher.core.model.LogTime;
import java.util.concurrent.CompletionStage;

/**
 * One term in which this broker is the ready primary: everything of earlier terms has been applied. A primary's soft
 * state, such as how long a host has been silent, is valid in its own term only; so commands that follow from it are
 * proposed here and never forwarded to a later primary. Thread-safe.
 */
public interface PrimaryTerm {

    /** Number of the Raft term. */
    long number();

    /**
     * Whether this broker leads in this term as far as it knows. If this is still true after a linearizable read of
     * this broker has completed, a quorum has confirmed this broker as the primary of this term.
     */
    boolean isCurrent();

    /** The log time that an entry would get now; never before that of an entry of this term. */
    LogTime now();

    /**
     * Commits a command as the primary of this term, and of no other.
     *
     * @return completes with the committed reply, or exceptionally with {@link ReplicationException}: NO_PRIMARY when
     *     the term is over and nothing was submitted, OUTCOME_UNKNOWN when it ended with the command in flight
     */
    CompletionStage<Committed> propose(Command command, Deadline deadline);
}
