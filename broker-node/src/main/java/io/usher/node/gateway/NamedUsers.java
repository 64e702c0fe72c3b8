package io.usher.node.gateway;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits how many users one client address names at a time. A client may name any user, and each name reserves a seat
 * until its ticket has expired, so that a name counts for that time after its last connection, too. The addresses of
 * one IPv6 network of 64 bits count as one, since one machine may use them all. The number of connections is limited,
 * too, for each address and in total. Safe for use by several threads.
 */
public final class NamedUsers {
    /** A ticket lasts for 60 seconds at most, and its seat for another 12. */
    static final Duration SEAT_HELD = Duration.ofSeconds(75);

    /** Connections that count, of all addresses together. */
    private static final int MOST = 100_000;

    /**
     * Limit for one address that may name few users, so that a machine that names one user again and again leaves room
     * for others.
     */
    static final int MOST_OF_ADDRESS = MOST / 10;

    private static final int NETWORK_BYTES = 8;

    private final int mostUsers;
    private final int mostOfAddress;
    private final Consumer<Runnable> later;
    private final Map<String, Map<String, Integer>> connections = new HashMap<>();
    private final Map<String, Integer> ofNetwork = new HashMap<>();
    private int all;

    /**
     * Creates an empty register.
     *
     * @param mostUsers users of one address at a time
     * @param later runs a task when a seat that was not taken is free again
     */
    NamedUsers(int mostUsers, Consumer<Runnable> later) {
        this.mostUsers = mostUsers;
        // The many users behind one load balancer have more connections, and each may reconnect before the last
        // connection is forgotten.
        this.mostOfAddress = (int) Math.min(MOST, Math.max(MOST_OF_ADDRESS, 2L * mostUsers));
        this.later = later;
    }

    /**
     * Counts a connection, unless its address names too many users or has too many connections. If it returns true,
     * {@link #left} has to follow.
     */
    synchronized boolean enter(InetAddress client, String user) {
        String network = network(client);
        if (all >= MOST || ofNetwork.getOrDefault(network, 0) >= mostOfAddress) {
            return false;
        }
        Map<String, Integer> users = connections.getOrDefault(network, Map.of());
        if (!users.containsKey(user) && users.size() >= mostUsers) {
            return false;
        }
        all++;
        ofNetwork.merge(network, 1, Integer::sum);
        connections.computeIfAbsent(network, unseen -> new HashMap<>()).merge(user, 1, Integer::sum);
        return true;
    }

    /** Records that a connection has ended. */
    void left(InetAddress client, String user) {
        later.accept(() -> forget(network(client), user));
    }

    private synchronized void forget(String network, String user) {
        all--;
        ofNetwork.computeIfPresent(network, (same, count) -> count == 1 ? null : count - 1);
        connections.computeIfPresent(network, (same, users) -> {
            users.computeIfPresent(user, (name, count) -> count == 1 ? null : count - 1);
            return users.isEmpty() ? null : users;
        });
    }

    /** Returns the part of an address that counts as one machine. */
    public static String network(InetAddress client) {
        byte[] address = client.getAddress();
        return HexFormat.of()
                .formatHex(client instanceof Inet6Address ? Arrays.copyOf(address, NETWORK_BYTES) : address);
    }
}
