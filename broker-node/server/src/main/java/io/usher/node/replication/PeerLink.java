package io.usher.node.replication;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Calls the {@link PeerEndpoint} of other brokers. Thread-safe. */
public interface PeerLink {

    /**
     * Has commands committed by the primary.
     *
     * @param commands at most 1024, together at most 3 MiB
     * @return completes with one result for each command, in order, or exceptionally when the call broke; then every
     *     command may have entered the log
     */
    CompletionStage<List<AttemptResult>> submit(Peer primary, List<ForwardedCommand> commands);

    /** Asks the primary for its read index; completes exceptionally when there is none. */
    CompletionStage<Long> readIndex(Peer primary, Deadline deadline);

    /**
     * Asks any broker for its current term.
     *
     * @param group id of the Raft group that is meant
     * @return completes exceptionally when the broker does not answer, or is of another group; without any answer until
     *     the deadline, with {@link ReplicationException} that it has expired
     */
    CompletionStage<Long> term(Peer broker, String group, Deadline deadline);

    /**
     * Asks any broker what it has at a revision.
     *
     * @param group id of the Raft group that is meant
     * @return completes exceptionally when the broker does not answer, is of another group, or is too old to know the
     *     question
     */
    CompletionStage<Fingerprint> fingerprint(Peer broker, String group, long revision, Deadline deadline);
}
