package io.usher.node.gateway;

import io.usher.node.rdp.ClientAddresses;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the user names in use per client address. A client can send any user name, and each name reserves a seat until
 * its ticket has expired, so that a name counts for that time after its last connection, too. The addresses of one IPv6
 * /64 network count as one, since one machine may use them all. The number of connections is limited, too, for each
 * address and in total. Safe for use by several threads.
 */
final class NamedUsers {
    /** A ticket lasts for 60 seconds at most, and its seat for another 12. */
    static final Duration SEAT_HELD = Duration.ofSeconds(75);

    /** Limit on counted connections across all addresses. */
    private static final int MAX = 100_000;

    /**
     * Connection limit for an address with a low user limit, so that a machine that repeats one user name leaves room
     * for others.
     */
    static final int MAX_PER_ADDRESS = MAX / 10;

    private final int maxUsers;
    private final int maxPerAddress;
    private final Consumer<Runnable> later;
    private final Map<String, Map<String, Integer>> connections = new HashMap<>();
    private final Map<String, Integer> ofNetwork = new HashMap<>();
    private int all;

    /**
     * Creates an empty registry.
     *
     * @param maxUsers users of one address at a time
     * @param later runs a task when a seat that was not taken is free again
     */
    NamedUsers(int maxUsers, Consumer<Runnable> later) {
        this.maxUsers = maxUsers;
        // The many users behind one load balancer have more connections, and each may reconnect before the last
        // connection is forgotten.
        this.maxPerAddress = (int) Math.min(MAX, Math.max(MAX_PER_ADDRESS, 2L * maxUsers));
        this.later = later;
    }

    /**
     * Counts a connection, unless its address names too many users or has too many connections. If it returns true,
     * {@link #left} has to follow.
     */
    synchronized boolean enter(InetAddress client, String user) {
        String network = ClientAddresses.network(client);
        if (all >= MAX || ofNetwork.getOrDefault(network, 0) >= maxPerAddress) {
            return false;
        }
        Map<String, Integer> users = connections.getOrDefault(network, Map.of());
        if (!users.containsKey(user) && users.size() >= maxUsers) {
            return false;
        }
        all++;
        ofNetwork.merge(network, 1, Integer::sum);
        connections.computeIfAbsent(network, unseen -> new HashMap<>()).merge(user, 1, Integer::sum);
        return true;
    }

    /** Records that a connection has ended. */
    void left(InetAddress client, String user) {
        later.accept(() -> forget(ClientAddresses.network(client), user));
    }

    private synchronized void forget(String network, String user) {
        all--;
        ofNetwork.computeIfPresent(network, (same, count) -> count == 1 ? null : count - 1);
        connections.computeIfPresent(network, (same, users) -> {
            users.computeIfPresent(user, (name, count) -> count == 1 ? null : count - 1);
            return users.isEmpty() ? null : users;
        });
    }
}
