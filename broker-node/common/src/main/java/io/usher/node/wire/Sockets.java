package io.usher.node.wire;

import com.google.common.base.Throwables;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.usher.client.SocketErrors;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The kind of sockets and event loops that connections use: epoll where Netty has native code for it, which takes a
 * tenth less CPU time for an assignment, and Java's portable NIO elsewhere. Sockets and event loops of different kinds
 * do not work together, so take both from here. Thread-safe.
 */
public final class Sockets {

    private static final boolean ARE_NATIVE = Epoll.isAvailable();

    /** Idle time after which keepalive probes begin. */
    public static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(10);
    private static final int QUESTIONS = 3;

    private Sockets() {}

    /** Receives options for connections to come: Netty has a separate method for each kind of bootstrap. */
    @FunctionalInterface
    public interface Options {

        /** Sets an option. */
        <T> void set(ChannelOption<T> option, T value);
    }

    /** Returns threads that serve connections; the number that Netty is configured to start when {@code count} is 0. */
    public static EventLoopGroup threads(int count, ThreadFactory factory) {
        return new MultiThreadIoEventLoopGroup(
                count, factory, ARE_NATIVE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** Returns the class of server sockets. */
    public static Class<? extends ServerSocketChannel> listening() {
        return ARE_NATIVE ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Returns the class of client sockets. */
    public static Class<? extends SocketChannel> connecting() {
        return ARE_NATIVE ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Returns the class of server sockets that only processes of this machine reach, through a file. */
    public static Class<? extends ServerChannel> listeningAtFile() {
        return ARE_NATIVE ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
    }

    /** Returns the class of client sockets that connect to a server through a file. */
    public static Class<? extends Channel> connectingToFile() {
        return ARE_NATIVE ? EpollDomainSocketChannel.class : NioDomainSocketChannel.class;
    }

    /** Whether an address is that of a file. */
    public static boolean isFile(@Nullable SocketAddress address) {
        return address instanceof DomainSocketAddress || address instanceof UnixDomainSocketAddress;
    }

    /** Returns the address of a file for the two classes above. */
    public static SocketAddress at(Path file) {
        return ARE_NATIVE ? new DomainSocketAddress(file.toString()) : UnixDomainSocketAddress.of(file);
    }

    /** Returns why the portable kind is in use; empty where it is not. */
    public static Optional<String> obstacle() {
        return Optional.ofNullable(Epoll.unavailabilityCause()).map(Throwable::toString);
    }

    /** Whether a call failed because no connection was made: nothing listens there, or there is no route. */
    public static boolean isUnconnected(Throwable failure) {
        return Throwables.getCausalChain(failure).stream()
                .anyMatch(cause -> cause instanceof ConnectException
                        || cause instanceof NoRouteToHostException
                        || cause instanceof UnknownHostException);
    }

    /** Returns why a connection failed, in the system's own words, for either kind of socket and every JDK. */
    public static String errorMessage(Throwable failure) {
        return SocketErrors.message(failure);
    }

    /**
     * Makes the kernel close a connection a minute after the last sign of life of its peer. The kernel probes an idle
     * peer. While data is in flight it also closes the connection when the peer is alive but has read nothing for a
     * minute, as a client that is suspended; without native code it retransmits for some 15 minutes.
     */
    public static void endWhenSilent(Options connection) {
        int silence = Math.toIntExact(SILENCE.toSeconds());
        int between = Math.toIntExact(BETWEEN_QUESTIONS.toSeconds());
        connection.set(ChannelOption.SO_KEEPALIVE, true);
        if (ARE_NATIVE) {
            connection.set(EpollChannelOption.TCP_KEEPIDLE, silence);
            connection.set(EpollChannelOption.TCP_KEEPINTVL, between);
            connection.set(EpollChannelOption.TCP_KEEPCNT, QUESTIONS);
            connection.set(
                    EpollChannelOption.TCP_USER_TIMEOUT,
                    Math.toIntExact(SILENCE.plus(BETWEEN_QUESTIONS.multipliedBy(QUESTIONS))
                            .toMillis()));
        } else {
            connection.set(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), silence);
            connection.set(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), between);
            connection.set(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), QUESTIONS);
        }
    }
}
