package io.usher.node.rdp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RDP listener of a host or a gateway. It accepts clients, asks a router where each of them goes, and splices their
 * connections to that host, without reading what follows. Clients that may not connect are refused, counted and logged.
 *
 * <p>Safe for use by several threads. Closing it ends every connection that came through it.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
public final class RdpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RdpListener.class);

    private static final int THREADS = 2;
    private static final int BACKLOG = 4096;
    private static final long CLOSE_LIMIT_SECONDS = 5;

    private final EventLoopGroup group;
    private final Channel listener;
    private final ChannelGroup clients;
    private final ListenerCounters counters;

    /**
     * Where the connections of a listener go.
     *
     * @param router decides about RDP clients
     * @param webServer takes all other connections
     */
    public record Destinations(Router router, Optional<WebServer> webServer) {}

    /**
     * A web server behind a listener.
     *
     * @param socket takes connections with the PROXY protocol; chosen by the address that the client connected to
     * @param acme answers CAs that validate its names
     * @param hasTls whether it expects TLS; plain HTTP is redirected then
     * @param isProxy tests for a reverse proxy, whose connections belong to many users and have no limit per address
     */
    public record WebServer(
            Function<InetAddress, Path> socket, AcmeResponder acme, boolean hasTls, Predicate<InetAddress> isProxy) {}

    /** What all connections share. */
    record Shared(
            AcceptedClients accepted,
            ListenerSettings.Limits limits,
            Router router,
            WaitingClients waiting,
            ConnectionThrottle throttle,
            Refusals refusals,
            ListenerCounters counters,
            Optional<BrowserHandler.Backend> browsers) {}

    private RdpListener(EventLoopGroup group, Channel listener, ChannelGroup clients, ListenerCounters counters) {
        this.group = group;
        this.listener = listener;
        this.clients = clients;
        this.counters = counters;
    }

    /**
     * Opens the listener of a host: a client with a ticket that the ticket policy accepts goes to the session host
     * behind it, without the ticket, which is used up. The burst and half of the other waiting connections may come
     * from one address, as those of a gateway do, so that no single machine locks out all others.
     *
     * @throws IOException if the address cannot be listened on
     */
    public static RdpListener open(ListenerSettings settings, TicketPolicy policy) throws IOException {
        // A client that is refused because the decision takes too long must not lose its ticket.
        Duration timeout = settings.limits().decision().dividedBy(2);
        HostRouter router = new HostRouter(settings.sessionHost(), policy, timeout);
        int waitingPerAddress = (settings.limits().waiting() - settings.limits().burst() + 1) / 2;
        return open(settings.listen(), settings.clients(), settings.limits(), waitingPerAddress, router);
    }

    /**
     * Opens a listener.
     *
     * @param listen address for clients; port 0 for any free one
     * @param accepted which clients are accepted
     * @param limits time limits and numbers of connections
     * @param waitingPerAddress connections of one client address that are not spliced yet; further ones are closed at
     *     once
     * @throws IOException if the address cannot be listened on
     */
    public static RdpListener open(
            InetSocketAddress listen,
            AcceptedClients accepted,
            ListenerSettings.Limits limits,
            int waitingPerAddress,
            Router router)
            throws IOException {
        return open(listen, accepted, limits, waitingPerAddress, new Destinations(router, Optional.empty()));
    }

    /** Opens a listener that browsers may share with RDP clients. */
    public static RdpListener open(
            InetSocketAddress listen,
            AcceptedClients accepted,
            ListenerSettings.Limits limits,
            int waitingPerAddress,
            Destinations destinations)
            throws IOException {
        ListenerCounters counters = new ListenerCounters();
        Shared shared = new Shared(
                accepted,
                limits,
                destinations.router(),
                new WaitingClients(waitingPerAddress, limits.burst()),
                new ConnectionThrottle(limits.starting()),
                new Refusals(counters),
                counters,
                destinations
                        .webServer()
                        .map(server -> BrowserHandler.Backend.at(server, waitingPerAddress, limits.burst())));
        return bind(listen, shared);
    }

    private static RdpListener bind(InetSocketAddress listen, Shared shared) throws IOException {
        ChannelGroup clients = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
        EventLoopGroup group = Sockets.threads(THREADS, new DefaultThreadFactory("rdp-listener"));
        ServerBootstrap listening = new ServerBootstrap();
        Sockets.endWhenSilent(listening::childOption);
        var binding = listening
                .group(group)
                .channel(Sockets.listening())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new Reception(shared, clients))
                .bind(listen)
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            shutDown(group);
            throw new IOException(
                    "cannot listen on " + listen + "; " + Sockets.errorMessage(binding.cause()), binding.cause());
        }
        Sockets.obstacle()
                .ifPresent(why -> LOG.warn(
                        "a client that vanishes while data is in flight to it counts as connected for 15 minutes: {}",
                        why));
        return new RdpListener(group, binding.channel(), clients, shared.counters());
    }

    /** Returns the address listened on. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    /** Returns the counters of this listener. */
    public ListenerCounters counters() {
        return counters;
    }

    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        clients.close().awaitUninterruptibly(CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS);
        shutDown(group);
    }

    private static void shutDown(EventLoopGroup group) {
        group.shutdownGracefully(0, CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Accepts new connections up to the limit. */
    private static final class Reception extends ChannelInitializer<SocketChannel> {
        private final Shared shared;
        private final ChannelGroup clients;

        Reception(Shared shared, ChannelGroup clients) {
            this.shared = shared;
            this.clients = clients;
        }

        @Override
        protected void initChannel(SocketChannel client) {
            ListenerCounters counters = shared.counters();
            ListenerSettings.Limits limits = shared.limits();
            int open = counters.openGauge().incrementAndGet();
            client.closeFuture().addListener(closed -> counters.openGauge().decrementAndGet());
            if (open > limits.connections() || counters.waiting() >= limits.waiting()) {
                shared.refusals().close(client, GatewayReason.FULL);
                return;
            }
            ProxiedConnection connection = new ProxiedConnection(client, shared);
            if (shared.accepted().isBalancer(client.remoteAddress().getAddress())) {
                client.pipeline()
                        .addLast(new HAProxyMessageDecoder(ProxyHeaderHandler.MAXIMUM_FACTS))
                        .addLast(new ProxyHeaderHandler(connection::isAmongFew, shared.refusals()));
            } else if (!connection.isAmongFew()) {
                shared.refusals().close(client, GatewayReason.TOO_MANY_OF_ADDRESS);
                return;
            }
            clients.add(client);
            shared.browsers()
                    .ifPresent(backend ->
                            client.pipeline().addLast(new BrowserHandler(backend, connection, shared.refusals())));
            long firstPacketNanos = limits.firstPacket().toNanos();
            client.pipeline().addLast(new FirstPacketHandler(connection, shared.refusals(), firstPacketNanos));
        }
    }
}
