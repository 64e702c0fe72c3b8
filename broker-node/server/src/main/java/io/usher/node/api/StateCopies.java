package io.usher.node.api;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.ApiException;

/** Checks whether there is enough memory for a copy of the whole state, for simulations. */
final class StateCopies {

    /** A larger copy would take memory that the broker itself may need. */
    private static final int MAX_SESSIONS = 250_000;

    private StateCopies() {}

    /**
     * Refuses the copy if too many sessions are live.
     *
     * @param purpose use of the copy, such as "a forecast"
     * @throws ApiException with the reason TOO_MANY
     */
    static void requireRoom(BrokerView view, String purpose) {
        if (view.sessions().size() > MAX_SESSIONS) {
            throw ApiException.of(
                    Refusal.of(RefusalReason.TOO_MANY, "kind", "sessions for " + purpose, "bound", MAX_SESSIONS));
        }
    }
}
