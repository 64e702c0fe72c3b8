package io.usher.node.api;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.node.api.counts.HostCounts;
import java.util.Collection;
import java.util.Optional;

/**
 * The users who are affected when hosts open or close.
 *
 * @param host the one host with its counts; empty for a pool, and for a host that no longer exists
 * @param users users who have sessions there
 */
record AffectedUsers(Optional<HostCounts> host, int users) {

    /** @param host the host as it is after the change, which may be a dry run */
    static AffectedUsers on(Host host, BrokerView view) {
        return new AffectedUsers(
                view.host(host.id()).map(known -> HostCounts.of(host, view)), users(view.sessionsOn(host.id())));
    }

    static AffectedUsers in(PoolId pool, BrokerView view) {
        return new AffectedUsers(
                Optional.empty(),
                users(view.hostsOf(pool).stream()
                        .flatMap(host -> view.sessionsOn(host.id()).stream())
                        .toList()));
    }

    private static int users(Collection<Session> sessions) {
        return Math.toIntExact(sessions.stream().map(Session::user).distinct().count());
    }
}
