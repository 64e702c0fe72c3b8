package io.usher.node.rdp;

import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Addresses and limits of the RDP listener of a host.
 *
 * @param listen address for clients; port 0 for any free one
 * @param sessionHost address of the session host behind the listener, which should be reachable from there only
 * @param clients which clients are accepted
 * @param limits time limits and numbers of connections
 */
public record ListenerSettings(
        InetSocketAddress listen, InetSocketAddress sessionHost, AcceptedClients clients, Limits limits) {

    /**
     * Limits of a listener.
     *
     * @param firstPacket time in which a client must have sent its first packet
     * @param decision time in which the router or ticket policy must have answered
     * @param connect time in which the session host must have answered the first packet, counted from its turn
     * @param waiting connections that are not spliced yet; further ones are closed at once
     * @param connections connections in all; further ones are closed at once
     * @param starting connections that the session host gets at a time before it has answered their first packet; xrdp
     *     listens with a backlog of 2, and drops connections beyond that
     * @param burst how many of the waiting connections may exceed the limits of their addresses
     */
    public record Limits(
            Duration firstPacket,
            Duration decision,
            Duration connect,
            int waiting,
            int connections,
            int starting,
            int burst) {
        /** Defaults for an xrdp host of up to a few thousand sessions. */
        public static final Limits DEFAULT = new Limits(
                        Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(15), 256, 4096, 2)
                .withBurst(1024);

        /** Limits that no address may exceed. */
        public Limits(
                Duration firstPacket, Duration decision, Duration connect, int waiting, int connections, int starting) {
            this(firstPacket, decision, connect, waiting, connections, starting, 0);
        }

        /** Adds room for clients that reconnect together, from any address. */
        public Limits withBurst(int more) {
            return new Limits(firstPacket, decision, connect, waiting + more, connections, starting, burst + more);
        }

        public Limits {
            if (starting < 1 || waiting < 1 || connections < waiting) {
                throw new IllegalArgumentException("expected at least 1 starting and 1 waiting connection and no fewer"
                        + " connections than waiting ones, found " + starting + ", " + waiting + " and " + connections);
            }
        }
    }
}
