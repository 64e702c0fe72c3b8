package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.ActionTarget;

/**
 * Orders hosts to act on one session, on all that match, or on themselves. Sessions for which the action is impossible
 * at present are skipped, unless one is named.
 *
 * @param byUser whether users end their own session, which belongs in the access record and not in the audit trail
 */
public record RequestActions(
        ActionTarget target,
        ActionOrder order,
        @AddedLater(level = 5) boolean byUser) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public RequestActions {
        boolean ofSession = target.session().isPresent() || target.user().isPresent();
        if (order.kind() == ActionKind.REBOOT && ofSession) {
            throw new IllegalArgumentException("a restart must target a host or a pool, found " + target + " instead");
        }
    }

    /** A request of staff. */
    public RequestActions(ActionTarget target, ActionOrder order) {
        this(target, order, false);
    }

    @Override
    public boolean isExemptFromAudit() {
        return byUser;
    }
}
