package io.usher.node.api.security;

import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;

/**
 * Who can use a role under a role table. The site does not store the names in certificates, so machines are assumed to
 * have those that its own CA issues.
 */
record RoleHolders(BrokerView view, RoleTable table) {

    /** Whether the role has lost its last grant, or the last of its known holders. */
    boolean hasLost(Role role, RoleHolders before) {
        return (table.count(role) == 0 && before.table.count(role) > 0)
                || (!table.equals(before.table) && before.isHeld(role) && !isHeld(role));
    }

    private boolean isHeld(Role role) {
        return switch (role) {
            case PORTAL, GATEWAY -> view.gateways().all().stream().anyMatch(gateway -> holds(gateway, role));
            // Revoking a host's certificate is part of reinstalling it, even if it is the only one.
            case AGENT ->
                view.hosts().stream()
                        .filter(host -> host.settings().agentlessAddress().isEmpty())
                        .anyMatch(host -> table.rolesOf(List.of("cn:" + host.id(), JoinPurpose.HOST.unit()))
                                .contains(role));
            default ->
                table.grants().stream()
                        .filter(grant -> grant.role() == role)
                        .map(grant -> grant.identity().value())
                        .anyMatch(name -> !name.startsWith("cn:")
                                || !isRevoked(JoinPurpose.USER, name.substring("cn:".length())));
        };
    }

    private boolean holds(Gateway gateway, Role role) {
        boolean hasPortal = !gateway.profile().portalAddress().isEmpty();
        List<String> names = new ArrayList<>(List.of("cn:" + gateway.id().value(), JoinPurpose.GATEWAY.unit()));
        if (hasPortal) {
            names.add("ou:portals");
        }
        return gateway.isUp()
                && (hasPortal || role != Role.PORTAL)
                && table.rolesOf(names).contains(role)
                // One that came up afterwards has a new certificate, which the broker beside it may have issued.
                && !(isRevoked(JoinPurpose.GATEWAY, gateway.id().value()) && table.isRevoked(names, gateway.since()));
    }

    /** Whether the holder was revoked, and has not joined again. */
    private boolean isRevoked(JoinPurpose purpose, String name) {
        List<String> names = List.of("cn:" + name, purpose.unit());
        return table.isRevoked(names, LogTime.ZERO)
                && view.security().enrollments().of(purpose, name).stream()
                        .allMatch(enrollment -> table.isRevoked(names, enrollment.issued()));
    }
}
