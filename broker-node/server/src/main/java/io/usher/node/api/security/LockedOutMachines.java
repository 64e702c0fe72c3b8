package io.usher.node.api.security;

import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Problem;
import io.usher.node.pki.SiteAuthority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds hosts and gateways whose latest certificate the site no longer accepts. */
record LockedOutMachines(BrokerView view) {

    private static final int NAMED = 5;

    /** Leaves out what an administrator has retired: removed hosts and revoked gateways. */
    List<Problem> warnings() {
        Set<String> hosts = view.hosts().stream().map(host -> host.id().value()).collect(Collectors.toSet());
        List<Problem> warnings = new ArrayList<>();
        names(JoinPurpose.HOST, host -> hosts.contains(host.name()) && isRevoked(host))
                .ifPresent(names -> warnings.add(new Problem(
                        "hosts with a revoked certificate: " + names,
                        "run 'usher host"
                                + " join' there with a token from 'usher token create host', or 'usher host remove'")));
        names(JoinPurpose.HOST, host -> hosts.contains(host.name()) && hasExpired(host))
                .ifPresent(names -> warnings.add(expired("host", names, "host remove")));
        names(JoinPurpose.GATEWAY, this::hasExpired)
                .ifPresent(names -> warnings.add(expired("gateway", names, "certificate revoke gateway")));
        return warnings;
    }

    private static Problem expired(String kind, String names, String retirement) {
        return new Problem(
                kind + "s with an expired certificate: " + names,
                "start them, and where one does not come back, run 'usher " + kind
                        + " join' with a token from 'usher token create " + kind + "'; retire one with 'usher "
                        + retirement + "'");
    }

    private boolean isRevoked(Enrollment machine) {
        RevokedHolder holder = machine.revocation(machine.issued());
        return view.roles().isRevoked(List.of(holder.name(), holder.unit()), machine.issued());
    }

    private boolean hasExpired(Enrollment machine) {
        return machine.keySha256().isPresent()
                && view.now().isAfter(machine.issued().plus(SiteAuthority.OF_MACHINES))
                && !isRevoked(machine);
    }

    private Optional<String> names(JoinPurpose purpose, Predicate<Enrollment> filter) {
        List<String> names = view.security().enrollments().of(purpose).stream()
                .filter(filter)
                .map(Enrollment::name)
                .toList();
        String more = names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "";
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", names.subList(0, Math.min(NAMED, names.size()))) + more);
    }
}
