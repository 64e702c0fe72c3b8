package io.usher.node.agent;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client that waits to be admitted.
 *
 * @param token its routing token, unchecked
 * @param client its address; empty on a simulated host, which admits no client twice
 * @param entry gets the decision
 */
record Attempt(String token, Optional<InetAddress> client, CompletableFuture<Entry> entry) {
    /** Without the token. */
    @Override
    public String toString() {
        return "Attempt" + client;
    }
}
