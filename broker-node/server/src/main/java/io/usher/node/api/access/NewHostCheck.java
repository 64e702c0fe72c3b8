package io.usher.node.api.access;

import io.usher.core.command.RegisterHost;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import io.usher.node.pki.SiteAuthority;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks the other names on the certificate of an agent that registers a new host. Brokers treat each name as a
 * separate host: a machine that is closed, or belongs to another pool, could get users under its second name.
 */
public final class NewHostCheck {

    private static final Pattern CLONE = Pattern.compile("ou:" + SiteAuthority.CLONE_PREFIX + "[0-9a-f-]{36}");

    private NewHostCheck() {}

    /**
     * Throws {@link ApiException} if the caller may not speak for the host, or if the same machine may not register
     * under a further name. Gateways speak for hosts without an agent.
     */
    public static void require(BrokerView view, Caller caller, RegisterHost command) {
        requireAgentOf(view, caller, command.id());
        requireCurrentClone(view, caller, command.id());
        if (view.host(command.id()).isPresent()) {
            return;
        }
        for (String name : caller.identity().hosts()) {
            hostId(name).flatMap(view::host).ifPresent(known -> requireAlike(known, caller, command));
        }
    }

    /** The clones of a host share its name, and their certificates outlive them. Each names its own machine. */
    private static void requireCurrentClone(BrokerView view, Caller caller, HostId id) {
        Optional<Host> host = view.host(id);
        List<String> expected = host.flatMap(Host::cloned).flatMap(HostClone::identity).stream()
                .map(identity -> "ou:" + SiteAuthority.CLONE_PREFIX + identity.uuid())
                .toList();
        List<String> found = caller.identity().names().stream()
                .filter(name -> CLONE.matcher(name).matches())
                .toList();
        if (!found.equals(expected) && !caller.identity().isOfThisMachine()) {
            throw Denial.of("acting for host " + id, Set.of(Role.AGENT), caller)
                    .because("the certificate is not that of the machine that the pool now has for this host");
        }
    }

    /** Throws {@link ApiException} unless the caller may act as the host's agent. */
    public static void requireAgentOf(BrokerView view, Caller caller, HostId id) {
        boolean isAgentless = view.host(id)
                .flatMap(host -> host.settings().agentlessAddress())
                .isPresent();
        if (isAgentless && caller.hasAny(Set.of(Role.GATEWAY))) {
            return;
        }
        caller.requireHost(id);
        // Machines choose their own names when they join, so a matching name is not enough.
        if (!caller.hasAny(Set.of(Role.AGENT))) {
            throw Denial.of("acting for host " + id, Set.of(Role.AGENT), caller)
                    .because("a gateway can act only for agentless hosts");
        }
        if (isAgentless) {
            throw Denial.of("acting for host " + id, Set.of(Role.GATEWAY), caller)
                    .because("the host is agentless; remove it before it gets an agent");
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
