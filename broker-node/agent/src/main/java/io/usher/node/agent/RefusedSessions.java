package io.usher.node.agent;

import io.usher.core.model.LogPosition;
import io.usher.core.model.session.SessionId;
import io.usher.node.ticket.Ticket;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers sessions that were ordered to end, perhaps before their user arrived: tickets issued before the order are
 * no longer valid. Brokers issue none while an order is valid, so a later ticket proves that they withdrew it, even if
 * this agent was not told. Bounded; the brokers still refuse a forgotten one while any of them answers. Used by the
 * loop alone.
 */
final class RefusedSessions {
    private static final int MAXIMUM = 10_000;

    /** When each session was ordered to end. */
    private final Map<SessionId, LogPosition> orders = new LinkedHashMap<>();

    void add(SessionId session, LogPosition order) {
        orders.put(session, order);
        if (orders.size() > MAXIMUM) {
            orders.remove(orders.keySet().iterator().next());
        }
    }

    void remove(SessionId session) {
        orders.remove(session);
    }

    boolean isRefused(Ticket ticket) {
        LogPosition order = orders.getOrDefault(ticket.session(), LogPosition.NONE);
        return ticket.fence().position().compareTo(order) <= 0;
    }
}
