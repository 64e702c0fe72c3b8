package io.usher.it.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Proxies in front of the peer ports of a cluster on loopback, with which a member can be cut off from the others. */
public final class PeerProxies implements AutoCloseable {

    private final Map<String, FaultProxy> proxies = new TreeMap<>();
    private final SocketOwners owners;

    /** @param processes the present process ids of the members, by name */
    public PeerProxies(Supplier<Map<String, Long>> processes) {
        owners = new SocketOwners(processes);
    }

    /** Starts the proxy for a member's port, and returns the port that the others have to use. */
    public int add(String member, int port) {
        FaultProxy proxy = new FaultProxy(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                owners::callerOf);
        proxies.put(member, proxy);
        return proxy.port();
    }

    /** Sets which traffic passes between a member and all others. */
    public void setAround(String member, LinkState state) {
        proxies.forEach((other, proxy) -> {
            proxy.set(member, state);
            Objects.requireNonNull(proxies.get(member)).set(other, state);
        });
    }

    @Override
    public void close() {
        proxies.values().forEach(FaultProxy::close);
    }
}
