package io.usher.core.forecast;

import io.usher.core.decide.NotificationDecider;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.state.BrokerView;
import java.util.Collection;
import java.util.List;

/**
 * The current state of a condition when its notification is sent, which may be later than its review.
 *
 * @param found value of the measure
 * @param lostHosts the first of the lost hosts, in order of id; empty for other measures
 */
public record ConditionNow(int found, List<HostId> lostHosts) {

    /** More names would not be read. */
    public static final int MAX_HOSTS = 20;

    public ConditionNow {
        lostHosts = List.copyOf(lostHosts);
    }

    /** Reads each host that the condition covers. */
    public static ConditionNow of(BrokerView view, NotificationCondition condition) {
        int found = NotificationDecider.measure(view, condition);
        if (condition.measure() != NotificationMeasure.LOST_HOSTS) {
            return new ConditionNow(found, List.of());
        }
        Collection<Host> hosts = condition.pool().map(view::hostsOf).orElseGet(view::hosts);
        return new ConditionNow(
                found,
                hosts.stream()
                        .filter(host -> !host.isUp())
                        .map(Host::id)
                        .sorted()
                        .limit(MAX_HOSTS)
                        .toList());
    }
}
