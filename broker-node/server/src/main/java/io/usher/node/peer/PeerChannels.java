package io.usher.node.peer;

import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.usher.client.ChannelSettings;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.SiteHeader;
import io.usher.node.wire.WatchedChannel;
import io.usher.proto.internal.v1.PeerServiceGrpc;
import io.usher.proto.internal.v1.PeerServiceGrpc.PeerServiceFutureStub;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Keeps one connection to each broker that was ever called. Thread-safe. */
public final class PeerChannels implements AutoCloseable {

    /** Pause between attempts to reach a broker that is down. */
    private static final long PAUSE_NANOS = 100_000_000;

    /** More than any network between brokers takes. */
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    /** The same on both sides of a connection. */
    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private final SiteId site;
    private final boolean usesTls;
    private final LongSupplier nanoTime;
    private final PeerCredentials<ChannelCredentials> known;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
    /** When each unreachable broker was last tried. */
    private final Map<String, Long> attempts = new ConcurrentHashMap<>();
    /** When the connection to each broker was first opened or last dropped. */
    private final Map<String, Long> renewals = new ConcurrentHashMap<>();

    /**
     * No connections yet.
     *
     * @param site id that is sent with every call
     * @throws IOException when a certificate cannot be read
     */
    public PeerChannels(SiteId site, Optional<PeerTlsFiles> tls) throws IOException {
        this(site, tls, System::nanoTime);
    }

    PeerChannels(SiteId site, Optional<PeerTlsFiles> tls, LongSupplier nanoTime) throws IOException {
        this.site = site;
        this.usesTls = tls.isPresent();
        this.nanoTime = nanoTime;
        known = PeerCredentials.client(tls);
    }

    PeerServiceFutureStub stub(Peer peer, long deadlineMillis) {
        return PeerServiceGrpc.newFutureStub(channel(peer))
                .withDeadlineAfter(Math.max(1, deadlineMillis), TimeUnit.MILLISECONDS);
    }

    /** For calls that only this broker may answer. */
    Channel channel(Peer peer) {
        return RecipientGuard.naming(peer.id(), channel(peer.peerAddress()));
    }

    /** The connection to whichever broker has the address. */
    ManagedChannel channel(String peerAddress) {
        ManagedChannel channel = channels.computeIfAbsent(peerAddress, this::open);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE && isAnotherAttemptDue(peerAddress)) {
            retry(channel, peerAddress);
        }
        return channel;
    }

    /**
     * gRPC would increase its pause up to two minutes for a broker that was down. And while an attempt hangs in its
     * handshake, calls fail at once with the last error, so none times out and {@linkplain #drop drops} it.
     */
    private void retry(ManagedChannel channel, String peerAddress) {
        if (isRecentlyRenewed(peerAddress)) {
            channel.resetConnectBackoff();
        } else {
            renew(channel, peerAddress);
        }
    }

    /**
     * Drops a connection on which a call has timed out, so that the next call opens a new one. A TLS handshake gets its
     * full time: on a busy machine each one may take longer than a call, and none would ever complete.
     */
    void drop(String peerAddress) {
        ManagedChannel channel = channel(peerAddress);
        boolean awaitsHandshake =
                usesTls && channel.getState(false) == ConnectivityState.CONNECTING && isRecentlyRenewed(peerAddress);
        if (!awaitsHandshake) {
            renew(channel, peerAddress);
        }
    }

    private boolean isRecentlyRenewed(String peerAddress) {
        long now = nanoTime.getAsLong();
        return now - renewals.getOrDefault(peerAddress, now) < HANDSHAKE_TIMEOUT.toNanos();
    }

    private void renew(ManagedChannel channel, String peerAddress) {
        renewals.put(peerAddress, nanoTime.getAsLong());
        channel.enterIdle();
    }

    private boolean isAnotherAttemptDue(String peerAddress) {
        long now = nanoTime.getAsLong();
        // Every read passes here, however long a broker is down.
        return attempts.merge(peerAddress, now, (last, next) -> next - last < PAUSE_NANOS ? last : next) == now;
    }

    /**
     * Calls on the shared connection, or on a new one while the shared one is broken: the shared one would report the
     * result of its last attempt, although the broker may be back.
     */
    <T> CompletionStage<T> callAfresh(Peer peer, Function<Channel, CompletionStage<T>> call) {
        ManagedChannel shared = channel(peer.peerAddress());
        if (shared.getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
            return call.apply(RecipientGuard.naming(peer.id(), shared));
        }
        ManagedChannel own = open(peer.peerAddress());
        return call.apply(RecipientGuard.naming(peer.id(), own)).whenComplete((answer, failure) -> own.shutdown());
    }

    private ManagedChannel open(String address) {
        renewals.putIfAbsent(address, nanoTime.getAsLong());
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address, known.credentials())
                .intercept(ChannelSettings.resetGuard())
                .intercept(SiteHeader.naming(site.value()))
                .maxInboundMessageSize(PeerServer.MAX_MESSAGE_BYTES)
                // Retries belong to the router, which knows which commands may be repeated.
                .disableRetry()
                .keepAliveTime(10, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS);
        ConnectionThreads.reachPeer(builder, ATTEMPT);
        return WatchedChannel.of(builder, known.watch());
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
