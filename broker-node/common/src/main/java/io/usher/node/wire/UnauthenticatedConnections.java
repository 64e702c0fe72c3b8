package io.usher.node.wire;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the unauthenticated connections per client address: those on which no call has been accepted yet. Connections
 * of authenticated agents, gateways and users do not count, since thousands of them may come from one address: that of
 * a router or a load balancer. At the limit the oldest connection is closed, so that one machine that connects and
 * sends nothing does not lock out the others behind the same address. Thread-safe.
 */
public final class UnauthenticatedConnections {

    private static final Attributes.Key<Arrival> ARRIVAL = Attributes.Key.create("usher-arrival");
    private static final long BETWEEN_WARNINGS_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Logger LOG = LoggerFactory.getLogger(UnauthenticatedConnections.class);

    private final int maxPerAddress;
    private final Map<SocketAddress, Arrival> open = new ConcurrentHashMap<>();
    /** Oldest first; guarded by this. */
    private final Map<Object, Set<Arrival>> unknown = new HashMap<>();
    /** Guarded by this. */
    private long dropped;

    private Optional<Long> warned = Optional.empty();

    /** Counts of all connections, of the unauthenticated ones, and of those closed at the limit so far. */
    public record Figures(long open, long unauthenticated, long dropped) {}

    /** Tracks a connection from its beginning. */
    private final class Arrival {
        private final Channel channel;
        private final Object network;
        private volatile boolean isKnown;

        Arrival(Channel channel, InetAddress address) {
            this.channel = channel;
            this.network = network(address);
        }

        void known() {
            if (!isKnown) {
                isKnown = true;
                forget(this);
            }
        }
    }

    /** Sees connections before any other handler. */
    private final class Entrance extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            if (accepted instanceof Channel channel
                    && channel.remoteAddress() instanceof InetSocketAddress address
                    && address.getAddress() != null) {
                arrived(channel, address);
            }
            context.fireChannelRead(accepted);
        }
    }

    private final class Marking extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            SocketAddress address = transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            Arrival arrival = address == null ? null : open.get(address);
            return arrival == null
                    ? transport
                    : transport.toBuilder().set(ARRIVAL, arrival).build();
        }
    }

    /** @param maxPerAddress limit for one address; the addresses of an IPv6 network of 64 bits count as one */
    public UnauthenticatedConnections(int maxPerAddress) {
        this.maxPerAddress = maxPerAddress;
    }

    /** Watches a port that {@link ConnectionThreads} serve. */
    public void guard(NettyServerBuilder port) {
        ReflectiveChannelFactory<? extends ServerChannel> plain = new ReflectiveChannelFactory<>(Sockets.listening());
        port.channelFactory(() -> {
                    ServerChannel listening = plain.newChannel();
                    listening.pipeline().addLast(new Entrance());
                    return listening;
                })
                .addTransportFilter(new Marking());
    }

    /** Records that a call was accepted; its connection no longer counts. */
    public static void letIn(Attributes call) {
        Arrival arrival = call.get(ARRIVAL);
        if (arrival != null) {
            arrival.known();
        }
    }

    /** Returns the present figures. */
    public synchronized Figures figures() {
        return new Figures(
                open.size(), unknown.values().stream().mapToLong(Set::size).sum(), dropped);
    }

    private void arrived(Channel channel, InetSocketAddress address) {
        Arrival arrival = new Arrival(channel, address.getAddress());
        open.put(address, arrival);
        Optional<Arrival> oldest = add(arrival);
        channel.closeFuture().addListener(closed -> {
            open.remove(address, arrival);
            arrival.known();
        });
        oldest.ifPresent(excess -> {
            // The result is reported to the listener above.
            var _ = excess.channel.close();
        });
    }

    private synchronized Optional<Arrival> add(Arrival arrival) {
        Set<Arrival> all = unknown.computeIfAbsent(arrival.network, network -> new LinkedHashSet<>());
        all.add(arrival);
        if (all.size() <= maxPerAddress) {
            return Optional.empty();
        }
        Iterator<Arrival> oldestFirst = all.iterator();
        Arrival oldest = oldestFirst.next();
        oldestFirst.remove();
        dropped++;
        warn(oldest);
        return Optional.of(oldest);
    }

    private void warn(Arrival oldest) {
        long now = System.nanoTime();
        if (warned.filter(last -> now - last < BETWEEN_WARNINGS_NANOS).isEmpty()) {
            warned = Optional.of(now);
            LOG.warn(
                    "{} unauthenticated connections from the address of {}; closing the oldest",
                    maxPerAddress,
                    oldest.channel.remoteAddress());
        }
    }

    private synchronized void forget(Arrival arrival) {
        unknown.computeIfPresent(arrival.network, (network, all) -> {
            all.remove(arrival);
            return all.isEmpty() ? null : all;
        });
    }

    /** One machine may use all addresses of such a network. */
    private static Object network(InetAddress address) {
        return address instanceof Inet6Address
                ? ByteBuffer.wrap(address.getAddress()).getLong()
                : address;
    }
}
