package io.usher.node.replication;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Operations that a broker offers to the others, most of them while it is the primary. Never forwards to another
 * broker. Thread-safe.
 */
public interface PeerEndpoint {

    /** Whether this broker leads. May be out of date when it is read; only a commit proves leadership. */
    boolean leading();

    /** The term in a Raft group, leading or not; empty for another group than this broker's, and while it starts. */
    OptionalLong term(String group);

    /**
     * Has commands committed.
     *
     * @return completes normally with one result for each command, in order
     */
    CompletionStage<List<AttemptResult>> submit(List<ForwardedCommand> commands);

    /**
     * Makes sure that this broker still leads.
     *
     * @return completes with a read index: every entry acknowledged before the call is at or before it; or
     *     exceptionally with {@link ReplicationException}
     */
    CompletionStage<Long> readIndex(Deadline deadline);

    /** What this broker has at a revision, leading or not. Waits a few seconds for one that lies ahead. */
    CompletionStage<Fingerprint> fingerprint(long revision);
}
