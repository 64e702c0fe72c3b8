package io.usher.node.rdp;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many connections of one client address are not spliced yet. A client that sends nothing waits, too, and
 * without this limit one machine could lock out all others. The addresses of one IPv6 network of 64 bits count as one.
 * Safe for use by several threads.
 *
 * <p>An address that needs more, such as an office whose users all reconnect, borrows from a reserve that all addresses
 * share. A flood can use up the reserve, but not the allowance of another address.
 */
public final class WaitingClients {
    private final int max;
    private int reserve;
    private final Map<String, Integer> waiting = new HashMap<>();

    /**
     * Creates a limit without connections.
     *
     * @param max connections of one address at a time
     * @param reserve connections beyond that, of all addresses together
     */
    public WaitingClients(int max, int reserve) {
        this.reserve = reserve;
        this.max = max;
    }

    /** Counts a connection, unless too many of its address wait. If it returns true, {@link #left} has to follow. */
    public synchronized boolean enter(InetAddress client) {
        String network = ClientAddresses.network(client);
        if (waiting.getOrDefault(network, 0) >= max) {
            if (reserve == 0) {
                return false;
            }
            reserve--;
        }
        waiting.merge(network, 1, Integer::sum);
        return true;
    }

    /** Records that a connection no longer waits. */
    public synchronized void left(InetAddress client) {
        String network = ClientAddresses.network(client);
        if (waiting.getOrDefault(network, 0) > max) {
            reserve++;
        }
        waiting.computeIfPresent(network, (same, count) -> count == 1 ? null : count - 1);
    }
}
