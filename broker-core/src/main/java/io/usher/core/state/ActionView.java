package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.HostId;
import io.usher.core.model.session.SessionId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The queries of {@link BrokerView} on actions. */
public interface ActionView {

    /** See {@link BrokerView#stored()}. */
    State stored();

    /** An action that is pending or was settled recently. */
    default Optional<Action> action(ActionId id) {
        return stored().actions.find(id);
    }

    /** Actions with an id above the given one, up to the limit; for pages. */
    default List<Action> actionsAfter(Optional<ActionId> after, int limit) {
        return stored().actions.after(after, limit);
    }

    /** How many actions are pending. */
    default int pendingActions() {
        return stored().actions.pending();
    }

    /** Live view of the pending actions of a host and of its sessions. */
    default Collection<Action> pendingActionsOn(HostId host) {
        return stored().actions.pendingOn(host);
    }

    /** Whether the host has an order to restart. */
    default boolean isToReboot(HostId host) {
        return pendingActionsOn(host).stream().anyMatch(action -> action.kind() == ActionKind.REBOOT);
    }

    /** Pending actions of a session. */
    default List<Action> pendingActionsOf(SessionId session) {
        return stored().actions.pendingOf(session);
    }

    /** Pending actions that have timed out, in order of deadline and id. */
    default List<Action> dueActions(LogTime time, int limit) {
        return stored().actions.due(time, limit);
    }
}
