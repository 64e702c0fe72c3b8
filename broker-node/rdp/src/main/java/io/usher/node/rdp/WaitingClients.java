package io.usher.node.rdp;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many connections of one client address are not spliced yet. A client that sends nothing waits, too, and
 * without this limit one machine could lock out all others. The addresses of one IPv6 network of 64 bits count as one.
 * Safe for use by several threads.
 */
public final class WaitingClients {
    private final int max;
    private final Map<String, Integer> waiting = new HashMap<>();

    /** @param max connections of one address at a time */
    public WaitingClients(int max) {
        this.max = max;
    }

    /** Counts a connection, unless too many of its address wait. If it returns true, {@link #left} has to follow. */
    public synchronized boolean enter(InetAddress client) {
        String network = ClientAddresses.network(client);
        if (waiting.getOrDefault(network, 0) >= max) {
            return false;
        }
        waiting.merge(network, 1, Integer::sum);
        return true;
    }

    /** Records that a connection no longer waits. */
    public synchronized void left(InetAddress client) {
        waiting.computeIfPresent(ClientAddresses.network(client), (same, count) -> count == 1 ? null : count - 1);
    }
}
