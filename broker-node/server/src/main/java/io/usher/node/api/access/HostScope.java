package io.usher.node.api.access;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.security.Role;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import java.util.Set;

/** Restricts an agent to requests about its own host. */
public final class HostScope {

    private HostScope() {}

    /** Refuses an agent that reads another host. */
    public static void requireRead(HostId host) {
        Caller caller = Caller.current();
        if (!caller.hasAny(AccessTable.READERS)) {
            caller.requireHost(host);
        }
    }

    /**
     * Refuses an agent that removes another host. Whether it may remove its own depends on the host's state.
     *
     * @return whether the caller is such an agent, and not an administrator
     */
    public static boolean requireRemoval(HostId host) {
        Caller caller = Caller.current();
        if (caller.hasAny(AccessTable.ADMINISTRATORS)) {
            return false;
        }
        caller.requireHost(host);
        return true;
    }

    /** A machine that was shut out must not come back as a new one. */
    public static void requireOpen(Caller caller, Host host) {
        if (host.settings().logonControl() == LogonControl.DISABLED) {
            throw Denial.of("removing host " + host.id(), Set.of(Role.ADMIN), caller)
                    .because("the host is disabled, and an agent cannot remove such a host");
        }
    }
}
