package io.usher.node.api.counts;

import io.usher.core.model.host.Host;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import io.usher.core.state.SeatUse;
import io.usher.proto.v1.HostHold;
import java.util.Optional;

/**
 * A host with the values that follow from its pool and its sessions.
 *
 * @param maxSessions seats in effect: the host's own setting or an inherited one
 * @param capacity seats as its pool counts them
 */
public record HostCounts(Host host, int maxSessions, int capacity, SeatCount seats, Optional<HostHold> hold) {

    /** Reads them from the state. */
    public static HostCounts of(Host host, BrokerView view) {
        return new HostCounts(
                host,
                view.policyOf(host).maxSessions().value(),
                (int) SeatUse.shown(view, host).seats(),
                view.seats(host.id()),
                HostHolds.of(host, view));
    }
}
