package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.session.SessionId;

/**
 * Puts on record how a user answered a request to see the session. Changes no state.
 *
 * @param viewer the identity of the person who asked
 * @param control whether the viewer asked to use the keyboard and mouse
 */
public record RecordShadow(SessionId session, String viewer, boolean control, ShadowOutcome outcome)
        implements Command {

    public RecordShadow {
        Identifier.requireText("viewer", viewer, Origin.MAX_IDENTITY);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
