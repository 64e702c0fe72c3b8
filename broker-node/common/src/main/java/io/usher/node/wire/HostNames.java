package io.usher.node.wire;

import com.google.common.net.InetAddresses;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;

/**
 * Resolves host names with the system's resolver, for each connection and to all their addresses. The resolvers of
 * Netty and Vert.x know neither nsswitch.conf nor later changes to /etc/hosts, and like the JDK they try one address.
 */
public final class HostNames {

    /** Only keeps the rapid attempts to reach a broker that is down from flooding the name servers. */
    private static final String CACHE_SECONDS = "1";

    private HostNames() {}

    /** Lookups block. In a class of its own, so that a command that starts loads no thread pool. */
    private static final class Lookups {
        static final Executor THREADS = Executors.newCachedThreadPool(new DefaultThreadFactory("lookups", true));
    }

    /** Supplies a socket for each attempt, since a failed one is closed. */
    @FunctionalInterface
    public interface SocketSource {
        /** Returns a socket that is not connected; fails if the caller has given up. */
        Socket next() throws IOException;
    }

    /** Leaves caching to the system. To be called before the first lookup of the process. */
    public static void followTheSystem() {
        Security.setProperty("networkaddress.cache.ttl", CACHE_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", CACHE_SECONDS);
        // gRPC has a cache of its own, and reads the system property of that name.
        System.setProperty("networkaddress.cache.ttl", "0");
        System.setProperty("vertx.disableDnsResolver", "true");
    }

    /** Returns all addresses of a host, none if it is unknown. Blocks. */
    public static List<InetSocketAddress> resolve(String host, int port) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(address -> new InetSocketAddress(address, port))
                    .toList();
        } catch (UnknownHostException e) {
            LoggerFactory.getLogger(HostNames.class).debug("cannot resolve {}", e.getMessage());
            return List.of();
        }
    }

    /** The same without blocking. An address that is resolved already stands for itself. */
    public static CompletableFuture<List<InetSocketAddress>> resolveLater(InetSocketAddress address) {
        if (!address.isUnresolved()) {
            return CompletableFuture.completedFuture(List.of(address));
        }
        String host = address.getHostString();
        return CompletableFuture.supplyAsync(
                () -> resolve(host, address.getPort()),
                InetAddresses.isInetAddress(host) ? Runnable::run : Lookups.THREADS);
    }

    /** Whether a host has no address beyond loopback. Blocks. */
    public static boolean isLoopback(String host) throws UnknownHostException {
        return Arrays.stream(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
    }

    /**
     * Connects to the first address of a host that accepts the connection.
     *
     * @param limit is shared among the addresses
     * @throws IOException the failure at the first address, if all have failed
     */
    public static Socket connect(String host, int port, Duration limit, SocketSource sockets) throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        int share = Math.toIntExact(Math.max(1, limit.toMillis() / addresses.length));
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            Socket socket = sockets.next();
            try {
                socket.connect(new InetSocketAddress(address, port), share);
                return socket;
            } catch (IOException e) {
                socket.close();
                failures.add(e);
            }
        }
        failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
        throw failures.get(0);
    }
}
