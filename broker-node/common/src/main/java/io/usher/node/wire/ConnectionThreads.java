package io.usher.node.wire;

import com.google.common.base.Suppliers;
import io.grpc.InsecureChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * The event loops that serve the connections of this process. gRPC has such threads too, but does not tell which of
 * them received a call. They end with the process. Thread-safe.
 */
public final class ConnectionThreads {

    /** The number that Netty is configured to start. */
    private static final int DEFAULT = 0;

    /**
     * What a thread reads from one client before it turns to the others: about 40 assignments. Netty would read a
     * megabyte, and during a logon storm the pings of hosts would wait for seconds.
     */
    private static final int BYTES_IN_TURN = 4 << 10;

    private static final EventLoopGroup CLIENTS =
            Sockets.threads(DEFAULT, new DefaultThreadFactory("connections", true));

    /**
     * Separate from the client threads: a broker whose answers waited behind a logon storm would be considered
     * unreachable.
     */
    private static final Supplier<EventLoopGroup> PEERS = Suppliers.memoize(() -> Sockets.threads(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2), new DefaultThreadFactory("peers", true)));

    private static final ThreadLocal<Optional<Executor>> CURRENT = ThreadLocal.withInitial(ConnectionThreads::find);

    private ConnectionThreads() {}

    /** Makes a server for clients and agents use these threads. */
    public static void serveClients(NettyServerBuilder port) {
        port.bossEventLoopGroup(CLIENTS).workerEventLoopGroup(CLIENTS).channelType(Sockets.listening());
        port.withChildOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(
                                AdaptiveRecvByteBufAllocator.DEFAULT_MINIMUM,
                                AdaptiveRecvByteBufAllocator.DEFAULT_INITIAL,
                                BYTES_IN_TURN)
                        .maxMessagesPerRead(1));
    }

    /** Makes a server for other brokers use these threads. */
    public static void servePeers(NettyServerBuilder port) {
        port.bossEventLoopGroup(PEERS.get()).workerEventLoopGroup(PEERS.get()).channelType(Sockets.listening());
    }

    /** Makes a server that listens at a file use these threads. */
    public static void serveAtFile(NettyServerBuilder socket) {
        socket.bossEventLoopGroup(CLIENTS).workerEventLoopGroup(CLIENTS).channelType(Sockets.listeningAtFile());
    }

    /**
     * Makes a connection to another broker use these threads.
     *
     * @param limit time limit for connecting; without it an attempt that began while the network was down would last,
     *     with longer and longer pauses, beyond the end of the outage
     */
    public static void reachPeer(NettyChannelBuilder connection, Duration limit) {
        connection
                .eventLoopGroup(PEERS.get())
                .channelType(Sockets.connecting())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) limit.toMillis());
    }

    /** Makes a client connection to the socket of a server on this machine use these threads. */
    public static NettyChannelBuilder connect(Path socket) {
        return NettyChannelBuilder.forAddress(Sockets.at(socket), InsecureChannelCredentials.create())
                .eventLoopGroup(CLIENTS)
                .channelType(Sockets.connectingToFile());
    }

    /** Returns the event loop for clients that the current thread runs, for later tasks; empty on any other thread. */
    public static Optional<Executor> current() {
        return CURRENT.get();
    }

    /** Returns a timer for brief tasks: the current event loop if there is one, since that wakes no other thread. */
    public static ScheduledExecutorService timer() {
        return current().map(ScheduledExecutorService.class::cast).orElseGet(CLIENTS::next);
    }

    private static Optional<Executor> find() {
        return StreamSupport.stream(CLIENTS.spliterator(), false)
                .filter(EventExecutor::inEventLoop)
                .findFirst()
                .map(Executor.class::cast);
    }
}
