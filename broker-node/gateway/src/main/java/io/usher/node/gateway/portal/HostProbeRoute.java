package io.usher.node.gateway.portal;

import io.usher.node.config.Address;
import io.usher.node.gateway.portal.rdp.HostConnector;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a page whether the RDP listener that closed its connection is still there. If not, the agent has stopped, and
 * nobody meant to disconnect the user. Thread-safe.
 */
final class HostProbeRoute {
    private final HostConnector connector;

    /** All tabs of a host ask together. A probe for each would exceed the listener's limits, and look like a stop. */
    private final Map<List<String>, CompletionStage<Boolean>> running = new ConcurrentHashMap<>();

    HostProbeRoute(HostConnector connector) {
        this.connector = connector;
    }

    Future<JsonObject> probe(Exchange exchange, Visitor visitor) {
        List<String> endpoints = Launch.open(visitor, exchange.text("launch")).endpoints();
        CompletionStage<Boolean> probe = running.computeIfAbsent(
                endpoints,
                key -> connector
                        .isListening(key.stream().map(Address::parse).toList())
                        .toCompletionStage());
        return exchange.after(probe)
                .andThen(done -> running.remove(endpoints, probe))
                .map(isListening -> JsonObject.of("listening", isListening));
    }
}
