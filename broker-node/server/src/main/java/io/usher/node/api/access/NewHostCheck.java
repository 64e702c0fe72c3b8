package io.usher.node.api.access;

import io.usher.core.command.RegisterHost;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the other names on the certificate of an agent that registers a new host. Brokers treat each name as a
 * separate host: a machine that is closed, or belongs to another pool, could get users under its second name.
 */
public final class NewHostCheck {

    private NewHostCheck() {}

    /**
     * Throws {@link ApiException} if the caller may not speak for the host, or if the same machine may not register
     * under a further name. Gateways speak for hosts without an agent.
     */
    public static void require(BrokerView view, Caller caller, RegisterHost command) {
        Optional<Host> registered = view.host(command.id());
        boolean isAgentless = registered
                .filter(host -> host.settings().agentlessAddress().isPresent())
                .isPresent();
        if (!isAgentless || !caller.hasAny(Set.of(Role.GATEWAY))) {
            caller.requireHost(command.id());
        }
        if (registered.isPresent()) {
            return;
        }
        for (String name : caller.identity().hosts()) {
            hostId(name).flatMap(view::host).ifPresent(known -> requireAlike(known, caller, command));
        }
    }

    private static void requireAlike(Host known, Caller caller, RegisterHost command) {
        if (!known.pool().equals(command.pool())) {
            throw refused(caller, command, known, "belongs to pool " + known.pool());
        }
        if (known.settings().logonControl() == LogonControl.DISABLED) {
            throw refused(caller, command, known, "is disabled");
        }
    }

    private static ApiException refused(Caller caller, RegisterHost command, Host known, String what) {
        return Denial.of("adding host " + command.id() + " to pool " + command.pool(), Set.of(Role.AGENT), caller)
                .because("the same certificate names host " + known.id() + ", which " + what
                        + "; each host needs a certificate of its own");
    }

    /** Not every name on a certificate is a valid host id. */
    private static Optional<HostId> hostId(String name) {
        try {
            return Optional.of(new HostId(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
