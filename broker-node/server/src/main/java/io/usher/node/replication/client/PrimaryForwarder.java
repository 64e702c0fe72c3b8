package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Forwards commands from a secondary to the primary, in batches as on the primary itself. Thread-safe. */
public final class PrimaryForwarder {

    private final Function<BrokerId, Optional<Peer>> peers;
    private final PeerLink link;
    private final BatchSettings settings;
    private final Executor replies;
    private final Map<BrokerId, PrimaryRoute> routes = new ConcurrentHashMap<>();

    /** @param peers finds the addresses of a broker; empty for one that is not of the site */
    public PrimaryForwarder(
            Function<BrokerId, Optional<Peer>> peers, PeerLink link, BatchSettings settings, Executor replies) {
        this.peers = peers;
        this.link = link;
        this.settings = settings;
        this.replies = replies;
    }

    boolean reaches(BrokerId primary) {
        return peers.apply(primary).isPresent();
    }

    void offer(BrokerId primary, Attempt attempt) {
        Peer peer = peers.apply(primary).orElseThrow();
        PrimaryRoute route = routes.computeIfAbsent(primary, id -> new PrimaryRoute(peer, link, settings, replies));
        if (!route.leadsTo(peer)) {
            // The broker has moved to another address.
            PrimaryRoute moved = new PrimaryRoute(peer, link, settings, replies);
            routes.put(primary, moved);
            route.abandon();
            route = moved;
        }
        route.offer(attempt);
    }

    /** Commands that are in flight to another broker are given up here and tried again with the new primary. */
    void primaryChanged(Optional<BrokerId> primary) {
        routes.forEach((id, route) -> {
            if (!primary.equals(Optional.of(id))) {
                route.abandon();
            }
        });
    }
}
