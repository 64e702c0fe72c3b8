package io.usher.client;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The brokers of a client, the order in which a call asks them, and the connections to them. Thread-safe. */
final class BrokerRotation {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRotation.class);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofMinutes(1);
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(5);

    private final BrokerList brokers;
    private final boolean discovers;
    private final Function<String, ManagedChannel> source;
    private final RetryPolicy policy;
    private final AtomicLong nextDiscovery = new AtomicLong(System.nanoTime());
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private volatile String preferred;
    private boolean closed;

    BrokerRotation(BrokerList brokers, boolean discovers, Function<String, ManagedChannel> source, RetryPolicy policy) {
        this.brokers = brokers;
        this.discovers = discovers;
        this.source = source;
        this.policy = policy;
        this.preferred = brokers.all().get(0);
    }

    RetryPolicy policy() {
        return policy;
    }

    /** Begins with the broker that answered last, so that a broker that hangs delays one call and not every call. */
    List<String> inOrder() {
        List<String> order = new ArrayList<>(brokers.all());
        Collections.rotate(order, -Math.max(0, order.indexOf(preferred)));
        return order;
    }

    void answered(String broker) {
        preferred = broker;
    }

    /** Asks a broker that has just served for the others, in the background and at most once a minute. */
    void discoverFrom(String broker) {
        long due = nextDiscovery.get();
        long now = System.nanoTime();
        if (!discovers || now - due < 0 || !nextDiscovery.compareAndSet(due, now + DISCOVERY_INTERVAL.toNanos())) {
            return;
        }
        // As a stage, so that a closed client or a failing interceptor does not fail the call that was served.
        var _ = CompletableFuture.completedFuture(broker)
                .thenApply(this::channel)
                .thenCompose(channel -> FirstMessage.of(BrokerServiceGrpc.getListEndpointsMethod())
                        .send(
                                channel,
                                ListEndpointsRequest.getDefaultInstance(),
                                DISCOVERY_TIMEOUT.toNanos(),
                                new DepartureProbe()))
                .thenAccept(response -> update(response.getEndpointsList()))
                .exceptionally(cause -> {
                    LOG.debug("{} did not list the brokers", broker, cause);
                    return null;
                });
    }

    /** Calls that are under way at a broker that has left the list continue at the next one. */
    private void update(List<BrokerEndpoint> endpoints) {
        List<ManagedChannel> obsolete = new ArrayList<>();
        synchronized (this) {
            brokers.update(endpoints);
            List<String> current = brokers.all();
            channels.forEach((broker, channel) -> {
                if (!current.contains(broker)) {
                    obsolete.add(channel);
                }
            });
            channels.keySet().retainAll(current);
        }
        obsolete.forEach(ManagedChannel::shutdownNow);
    }

    synchronized ManagedChannel channel(String broker) {
        if (closed) {
            throw new IllegalStateException("the client is closed");
        }
        ManagedChannel channel = channels.computeIfAbsent(broker, source);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            // gRPC would fail calls for up to two minutes after the broker has come back.
            channel.enterIdle();
        }
        return channel;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
