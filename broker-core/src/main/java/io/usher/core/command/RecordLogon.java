package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.security.Origin;
import io.usher.core.model.session.SessionId;

/**
 * Puts on record that a portal is about to log a user on to a session. Changes no state.
 *
 * @param portal its identity, such as cn:m1
 * @param oneTimePassword whether it gets a one-time password, and so needs none of the user's
 */
public record RecordLogon(SessionId session, String portal, boolean oneTimePassword) implements Command {

    public RecordLogon {
        Identifier.requireText("portal", portal, Origin.MAX_IDENTITY);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
