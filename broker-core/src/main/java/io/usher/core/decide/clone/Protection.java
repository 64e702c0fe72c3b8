package io.usher.core.decide.clone;

import io.usher.core.decide.health.HomeFolders;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostClone;
import io.usher.core.state.BrokerView;

/** Who may erase a machine, given what may be on its disk. */
public enum Protection {
    /** Nothing on it matters, so its pool erases it as it needs to. */
    NONE,
    /** It may hold a user's files. Only an administrator erases it. */
    FILES,
    /** It is its owner's desktop. Nobody erases it until the binding is deleted. */
    OWNER;

    /** The protection of a clone against being deleted. */
    public static Protection fromDeletion(BrokerView view, Host host) {
        // A machine that never joined has nothing that its owner could lose.
        if (host.cloned().filter(HostClone::hasJoined).isPresent()
                && hasBinding(view, host)
                && !CloneRules.isWrongKind(view, host)) {
            return OWNER;
        }
        return host.hasOwnersFiles() || HomeFolders.keepsFiles(view, host) ? FILES : NONE;
    }

    /** The protection of a machine against being reset. Its present owner has accepted resets after log-off. */
    public static Protection fromReset(BrokerView view, Host host) {
        return HomeFolders.keepsFiles(view, host) || (host.files().kept() && !hasBinding(view, host)) ? FILES : NONE;
    }

    static boolean hasBinding(BrokerView view, Host host) {
        return view.bindings().isInForce(view.pool(host.pool()).orElseThrow(), host.id());
    }

    public boolean yieldsToPool() {
        return this == NONE;
    }

    public boolean yieldsToAdministrator() {
        return this != OWNER;
    }
}
