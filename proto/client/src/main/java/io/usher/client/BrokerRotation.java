package io.usher.client;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The brokers of a client, the order in which a call asks them, and the connections to them. Thread-safe. */
final class BrokerRotation {
    private final List<String> brokers;
    private final Function<String, ManagedChannel> source;
    private final Duration timeout;
    private final Duration pause;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private int first;
    private boolean closed;

    BrokerRotation(List<String> brokers, Function<String, ManagedChannel> source, Duration timeout, Duration pause) {
        this.brokers = List.copyOf(brokers);
        this.source = source;
        this.timeout = timeout;
        this.pause = pause;
    }

    Duration timeout() {
        return timeout;
    }

    Duration pause() {
        return pause;
    }

    /** Begins with the broker that answered last, so that a broker that hangs delays one call and not every call. */
    synchronized List<String> inOrder() {
        List<String> order = new ArrayList<>(brokers);
        Collections.rotate(order, -first);
        return order;
    }

    synchronized void answered(String broker) {
        first = brokers.indexOf(broker);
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
