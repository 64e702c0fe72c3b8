package io.usher.node.gateway.portal;

import io.usher.node.config.Address;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.rdp.HostConnector;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether the RDP listener that a launch leads to is still there. Thread-safe. */
final class ListenerProbes {
    private final HostConnector connector;

    /** All tabs of a host ask together. A probe for each would exceed the listener's limits, and look like a stop. */
    private final Map<List<String>, CompletionStage<Boolean>> running = new ConcurrentHashMap<>();

    ListenerProbes(HostConnector connector) {
        this.connector = connector;
    }

    /** For a page whose host has closed the connection. Without a listener, nobody meant to disconnect the user. */
    Future<JsonObject> report(Exchange exchange, Visitor visitor) {
        return isListening(exchange, Launch.open(visitor, exchange.text("launch")))
                .map(isListening -> JsonObject.of("listening", isListening));
    }

    Future<Boolean> isListening(Exchange exchange, Launch launch) {
        List<String> endpoints = launch.endpoints();
        CompletionStage<Boolean> probe = running.computeIfAbsent(
                endpoints,
                key -> connector
                        .isListening(key.stream().map(Address::parse).toList())
                        .toCompletionStage());
        return exchange.after(probe).andThen(done -> running.remove(endpoints, probe));
    }
}
