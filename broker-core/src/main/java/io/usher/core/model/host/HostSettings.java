package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.audit.Former;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.Machine;
import io.usher.core.model.resource.Route;
import java.util.List;
import java.util.Optional;

/**
 * Settings of a host.
 *
 * @param policy values that it does not inherit from its pool
 * @param logonControl who may log on
 * @param description free text for people, at most 512 characters
 * @param routes public routes to it, in order of preference; empty for those of its pool
 * @param labels by which resources select it, at most 16 with different keys, in order of key
 * @param agentlessAddress where a host without an agent serves RDP, host:port; empty for a host with an agent
 * @param machine that runs it; empty where the brokers do not manage its power
 */
public record HostSettings(
        HostPolicy policy,
        LogonControl logonControl,
        String description,
        List<Route> routes,
        List<Label> labels,
        @AddedLater(level = 3) Optional<String> agentlessAddress,
        @AddedLater(level = 4) Optional<Machine> machine)
        implements Former {

    /** The settings of a host that registered without any. */
    public static final HostSettings DEFAULTS = new HostSettings(HostPolicy.INHERITED, LogonControl.ENABLED, "");

    public HostSettings {
        Identifier.requireText("description", description, Pool.MAX_DESCRIPTION);
        routes = Route.requireRoutes(routes);
        Range.require("number of labels", labels.size(), 0, Label.MAX_LABELS);
        labels = requireLabels(labels);
        agentlessAddress.ifPresent(Registration::requireEndpoint);
    }

    /** A host without a machine. */
    public HostSettings(
            HostPolicy policy,
            LogonControl logonControl,
            String description,
            List<Route> routes,
            List<Label> labels,
            Optional<String> agentlessAddress) {
        this(policy, logonControl, description, routes, labels, agentlessAddress, Optional.empty());
    }

    /** A host with an agent. */
    public HostSettings(
            HostPolicy policy, LogonControl logonControl, String description, List<Route> routes, List<Label> labels) {
        this(policy, logonControl, description, routes, labels, Optional.empty());
    }

    /** A host without labels. */
    public HostSettings(HostPolicy policy, LogonControl logonControl, String description, List<Route> routes) {
        this(policy, logonControl, description, routes, List.of());
    }

    /** The labels in canonical order; throws {@link IllegalArgumentException} when a key occurs twice. */
    public static List<Label> requireLabels(List<Label> labels) {
        if (labels.isEmpty()) {
            return List.of();
        }
        if (labels.stream().map(Label::key).distinct().count() != labels.size()) {
            throw new IllegalArgumentException("labels must have different keys, found " + labels);
        }
        return labels.stream().sorted().toList();
    }

    /** A host with the routes of its pool. */
    public HostSettings(HostPolicy policy, LogonControl logonControl, String description) {
        this(policy, logonControl, description, List.of());
    }

    public HostSettings withLogonControl(LogonControl control) {
        return new HostSettings(policy, control, description, routes, labels, agentlessAddress, machine);
    }

    public HostSettings withMachine(Optional<Machine> newMachine) {
        return new HostSettings(policy, logonControl, description, routes, labels, agentlessAddress, newMachine);
    }
}
