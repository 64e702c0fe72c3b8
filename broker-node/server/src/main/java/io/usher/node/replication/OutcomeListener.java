package io.usher.node.replication;

import io.usher.core.Outcome;
import java.util.List;

/**
 * Receives the outcomes of applied entries on this broker, in order and without a gap. Called by the thread that
 * applies: it must be quick and must not throw.
 */
public interface OutcomeListener {

    /** Ignores all outcomes. */
    OutcomeListener NONE = new OutcomeListener() {
        @Override
        public void applied(long index, List<Outcome> outcomes) {}

        @Override
        public void reset(long index) {}
    };

    /**
     * An entry was applied.
     *
     * @param index of the entry
     * @param outcomes one for each command, in order
     */
    void applied(long index, List<Outcome> outcomes);

    /**
     * The state was replaced by a snapshot: outcomes in between are not reported.
     *
     * @param index of the last entry with commands that the state reflects now, 0 before the first
     */
    void reset(long index);
}
