package io.usher.node.agent;

import com.google.common.cache.CacheBuilder;
import io.usher.core.model.LogPosition;
import io.usher.core.model.session.SessionId;
import io.usher.node.ticket.Ticket;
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
    private final Map<SessionId, LogPosition> orders = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(MAXIMUM)
            .<SessionId, LogPosition>build()
            .asMap();

    void add(SessionId session, LogPosition order) {
        orders.put(session, order);
    }

    void remove(SessionId session) {
        orders.remove(session);
    }

    boolean isRefused(Ticket ticket) {
        LogPosition order = orders.getOrDefault(ticket.session(), LogPosition.NONE);
        return ticket.fence().position().compareTo(order) <= 0;
    }
}
