package io.usher.node.wire;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.usher.client.ChannelSettings;
import io.usher.client.SiteClient;
import io.usher.node.tls.ConnectionWatch;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Connections of agents and gateways to brokers, opened when first used and kept. A broker limits the streams of one
 * connection, so that at most about fifty agents should share one of these. Safe for use by several threads.
 */
public final class BrokerConnections implements AutoCloseable {
    private static final int MAXIMUM_MESSAGE_BYTES = 1 << 20;
    private static final long KEEPALIVE_SECONDS = 30;
    private static final Set<ConnectivityState> UNUSED =
            EnumSet.of(ConnectivityState.IDLE, ConnectivityState.TRANSIENT_FAILURE);

    /** Longer than Netty allows for a TLS handshake. gRPC sets no limit for the HTTP/2 handshake that follows. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    /** More brokers than an agent knows at a time, since the brokers of a site may all be replaced over the years. */
    public static final int MAX = 128;

    private final Opener opener;
    private final Predicate<String> reachable;
    private final LongSupplier nanoTime;
    private final Map<String, ManagedChannel> channels = new TreeMap<>();
    /** When each channel last began to connect. */
    private final Map<String, Long> attempts = new TreeMap<>();

    private interface Opener {
        /** @param probeInterval the default for {@link LivenessProbe#INTERVAL} */
        ManagedChannel open(String broker, Optional<Duration> probeInterval);
    }

    /** Creates a pool with any kind of connection. */
    public BrokerConnections(Function<String, ManagedChannel> opener) {
        this(opener, System::nanoTime);
    }

    BrokerConnections(Function<String, ManagedChannel> opener, LongSupplier nanoTime) {
        this((broker, probeInterval) -> opener.apply(broker), broker -> true, nanoTime);
    }

    private BrokerConnections(Opener opener, Predicate<String> reachable, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.opener = opener;
        this.reachable = reachable;
    }

    /**
     * Creates connections over TCP, with or without TLS.
     *
     * @param program name of the calling program, as brokers see it
     * @param certificates tells when a connection has to be replaced
     * @param marks interceptors that add headers to every call, or explain how it ended
     * @param reachable whether an address that a broker announced, rather than the configuration, may be used
     */
    static BrokerConnections with(
            String program,
            ChannelCredentials credentials,
            ConnectionWatch certificates,
            List<ClientInterceptor> marks,
            Predicate<String> reachable) {
        Opener opener = (address, probeInterval) -> {
            ManagedChannelBuilder<?> builder = Grpc.newChannelBuilder(address, credentials)
                    .intercept(ChannelSettings.resetGuard())
                    .intercept(marks)
                    .maxInboundMessageSize(MAXIMUM_MESSAGE_BYTES)
                    .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                    .userAgent(program);
            return LivenessProbe.builtBy(
                    probe -> WatchedChannel.of(builder.intercept(probe), certificates), probeInterval);
        };
        return new BrokerConnections(opener, reachable, System::nanoTime);
    }

    /** Whether an address that a broker announced may be used. */
    public boolean mayReach(String broker) {
        return reachable.test(broker);
    }

    /**
     * Creates a client for a gateway: it discovers the site's other brokers, and keeps trying while its users wait. It
     * opens connections like those of this pool, and closes them itself.
     *
     * @param brokers addresses of some brokers, host:port; at least one
     * @param timeout the default time limit for a call with all its attempts
     */
    public SiteClient client(List<String> brokers, Duration timeout) {
        return SiteClient.to(brokers.toArray(String[]::new))
                .channels(broker -> opener.open(broker, Optional.of(LivenessProbe.MIN_INTERVAL)))
                .discoverBrokers(reachable)
                .retryUntilTimeout()
                .timeout(timeout)
                .build();
    }

    /** Returns the connection to a broker. The next call connects anew if the last attempt has failed or hangs. */
    public synchronized ManagedChannel to(String broker) {
        if (!channels.containsKey(broker) && channels.size() >= MAX) {
            closeUnused();
        }
        ManagedChannel channel = channels.computeIfAbsent(broker, address -> opener.open(address, Optional.empty()));
        ConnectivityState state = channel.getState(false);
        long now = nanoTime.getAsLong();
        boolean hangs = state == ConnectivityState.CONNECTING
                && now - attempts.getOrDefault(broker, now) >= CONNECT_TIMEOUT.toNanos();
        if (hangs || UNUSED.contains(state)) {
            channel.enterIdle();
            attempts.put(broker, now);
        }
        return channel;
    }

    /** Returns a connection that is open already, for a call that any broker may answer. */
    public synchronized Optional<ManagedChannel> anyOpen() {
        return channels.values().stream()
                .filter(channel -> channel.getState(false) == ConnectivityState.READY)
                .findFirst();
    }

    /** A caller that was about to use a closed connection opens a new one. */
    private void closeUnused() {
        channels.values().removeIf(channel -> {
            boolean isUnused = UNUSED.contains(channel.getState(false));
            if (isUnused) {
                channel.shutdown();
            }
            return isUnused;
        });
        attempts.keySet().retainAll(channels.keySet());
    }

    @Override
    public synchronized void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        channels.clear();
    }
}
