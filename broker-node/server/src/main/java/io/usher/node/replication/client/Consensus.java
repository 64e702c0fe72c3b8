package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The operations of the log that the router and the batcher need. Thread-safe. */
public interface Consensus {

    /** The Raft term that this broker is in, leading or not; empty before the log is open. */
    OptionalLong term();

    /** The term in which this broker leads, once it has applied everything that was committed before. */
    OptionalLong leadingTerm();

    default boolean leading() {
        return leadingTerm().isPresent();
    }

    /** The primary, as far as this broker knows. */
    Optional<BrokerId> primary();

    /**
     * Appends an entry. When it is applied on this broker, {@link EntryResults} receives its outcomes; this call
     * reports failure only.
     *
     * @param key names the entry among those of this process
     * @param entry joined envelopes without a stamp
     * @param onlyIn the only term in which the entry may enter the log; empty for any
     */
    void append(long key, byte[] entry, OptionalLong onlyIn, AppendFailure failure);

    /** Is notified when an entry has failed. */
    @FunctionalInterface
    interface AppendFailure {

        /**
         * Called at most once, on any thread.
         *
         * @param mayHaveEntered whether the entry may be committed all the same
         */
        void failed(boolean mayHaveEntered);
    }

    /**
     * Makes sure that this broker still leads.
     *
     * @return completes with a read index: every entry acknowledged before the call is at or before it; or
     *     exceptionally when there is no confirmation in time or another broker leads
     */
    CompletionStage<Long> confirm(Deadline deadline);
}
