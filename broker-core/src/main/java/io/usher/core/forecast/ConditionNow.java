package io.usher.core.forecast;

import io.usher.core.decide.NotificationDecider;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.host.Host;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.state.BrokerView;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The current state of a condition when its notification is sent, which may be later than its review.
 *
 * @param found value of the measure
 * @param hosts the first of the hosts that the measure counts, in order of id
 * @param gateways the first of the gateways that the measure counts, in order of name
 */
public record ConditionNow(int found, List<Host> hosts, List<GatewayId> gateways) {

    /** More names would not be read. */
    public static final int MAX_NAMES = 20;

    public ConditionNow {
        hosts = List.copyOf(hosts);
        gateways = List.copyOf(gateways);
    }

    /** Reads each host that the condition covers. */
    public static ConditionNow of(BrokerView view, NotificationCondition condition) {
        int found = NotificationDecider.measure(view, condition);
        if (condition.measure().countsGateways()) {
            return new ConditionNow(
                    found,
                    List.of(),
                    view.gateways().all().stream()
                            .filter(gateway -> condition.measure().counts(gateway, view.now()))
                            .map(Gateway::id)
                            .limit(MAX_NAMES)
                            .toList());
        }
        Collection<Host> hosts = condition.pool().map(view::hostsOf).orElseGet(view::hosts);
        return new ConditionNow(
                found,
                hosts.stream()
                        .filter(condition.measure()::counts)
                        .sorted(Comparator.comparing(Host::id))
                        .limit(MAX_NAMES)
                        .toList(),
                List.of());
    }
}
