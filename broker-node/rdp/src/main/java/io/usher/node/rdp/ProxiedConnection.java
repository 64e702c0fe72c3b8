package io.usher.node.rdp;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.Future;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection, from its first packet to the splice: asks the router, waits for its turn, connects to the
 * session host, forwards the first packet and splices. Runs entirely on the event loop of the client's connection.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class ProxiedConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ProxiedConnection.class);

    private final Channel client;
    private final RdpListener.Shared shared;
    private Optional<InetAddress> counted = Optional.empty();
    private boolean waiting = true;
    private Optional<SocketAddress> starting = Optional.empty();
    private boolean wasAdmitted;
    private boolean wasAnswered;
    /** Completes when the current session host has failed, or the client has left. */
    private CompletableFuture<Void> attempt = new CompletableFuture<>();

    private OptionalLong connectingSince = OptionalLong.empty();

    ProxiedConnection(Channel client, RdpListener.Shared shared) {
        this.client = client;
        this.shared = shared;
        shared.counters().waitingGauge().incrementAndGet();
        client.closeFuture().addListener(closed -> {
            stopWaiting();
            stopStarting();
            attempt.complete(null);
        });
    }

    /** Counts the client among the waiting ones of its address, and refuses it if there are too many. */
    boolean isAmongFew() {
        InetAddress address = ClientOrigin.of(client).getAddress();
        if (!shared.waiting().enter(address)) {
            return false;
        }
        counted = Optional.of(address);
        return true;
    }

    void arrived(FirstPacket packet) {
        if (!packet.offersTls() && !shared.accepted().withoutTls()) {
            shared.refusals().close(client, new Direction.Away(GatewayReason.NO_TLS, "the client offers no TLS"));
            return;
        }
        follow(packet, shared.router().direct(packet.routing(), ClientOrigin.of(client)));
    }

    private void follow(FirstPacket packet, CompletionStage<Direction> directed) {
        var answer = directed.toCompletableFuture();
        answer.thenAccept(this::tellWhenLeft);
        var decision = answer.copy() // The time limit applies to this copy; the router's future stays as it is.
                .orTimeout(shared.limits().decision().toMillis(), TimeUnit.MILLISECONDS);
        decision.whenComplete(
                (direction, failure) -> client.eventLoop().execute(() -> answered(packet, direction, failure)));
    }

    /** Also for a client that was refused because the answer came too late, since the router counts it as admitted. */
    private void tellWhenLeft(Direction direction) {
        if (direction instanceof Direction.To admitted) {
            admitted.listener().end().thenRun(client::close);
            client.closeFuture().addListener(closed -> {
                admitted.listener().left(wasAnswered);
            });
        }
    }

    /**
     * Whether the client left after so long a wait that the session host counts as not answering. Clients do not wait
     * for the listener's full time limit.
     */
    private boolean hasGivenUp() {
        return connectingSince.isPresent()
                && System.nanoTime() - connectingSince.getAsLong()
                        > shared.limits().connect().dividedBy(3).toNanos();
    }

    private void foundNobody(Direction.To admitted) {
        if (connectingSince.isPresent()) {
            connectingSince = OptionalLong.empty();
            admitted.listener().foundNobody();
        }
    }

    private void answered(FirstPacket packet, @Nullable Direction direction, @Nullable Throwable failure) {
        if (direction instanceof Direction.To admitted) {
            if (!wasAdmitted) {
                wasAdmitted = true;
                shared.counters().admitted();
            }
            LOG.info(
                    "admitted client={} session={} to={}", ClientOrigin.of(client), admitted.session(), admitted.way());
            shared.throttle()
                    .enter(
                            admitted.way().addresses().get(0),
                            () -> client.eventLoop().execute(() -> connect(packet, admitted)));
        } else if (Direction.Away.PROBE.equals(direction)) {
            client.close();
        } else if (direction instanceof Direction.Away away) {
            shared.refusals().close(client, away);
        } else {
            LOG.warn("the decision about client={} failed", ClientOrigin.of(client), failure);
            shared.refusals().close(client, GatewayReason.NO_DECISION);
        }
    }

    private void connect(FirstPacket packet, Direction.To admitted) {
        starting = Optional.of(admitted.way().addresses().get(0));
        if (!client.isOpen()) {
            stopStarting();
            return;
        }
        connectingSince = OptionalLong.of(System.nanoTime());
        attempt = new CompletableFuture<>();
        attempt.thenRun(() -> {
            if (!client.isOpen() && hasGivenUp()) {
                foundNobody(admitted);
                admitted.listener().fallback().ifPresent(fallback -> fallback.failed(late()));
            }
        });
        admitted.listener()
                .isInVain()
                .thenAcceptAsync(
                        isInVain -> {
                            if (!client.isOpen()) {
                                return;
                            }
                            if (isInVain) {
                                turnAway(admitted, GatewayReason.SESSION_HOST_DOWN);
                            } else {
                                reach(packet, admitted);
                            }
                        },
                        client.eventLoop());
    }

    private void reach(FirstPacket packet, Direction.To admitted) {
        CompletableFuture<Void> current = attempt;
        Future<?> limit = client.eventLoop()
                .schedule(
                        () -> failOver(packet, admitted, GatewayReason.SESSION_HOST_LATE, late()),
                        shared.limits().connect().toNanos(),
                        TimeUnit.NANOSECONDS);
        current.thenRun(() -> limit.cancel(false));
        Runnable answered = () -> {
            wasAnswered = true;
            connectingSince = OptionalLong.empty();
            admitted.listener().answered();
            limit.cancel(false);
            stopStarting();
        };
        Runnable closed = () -> {
            if (!current.isDone()) {
                failOver(
                        packet,
                        admitted,
                        GatewayReason.SESSION_HOST_DOWN,
                        new IOException("closed without a response"));
            }
        };
        connect(
                packet,
                admitted,
                bootstrap(admitted).handler(new FirstAnswer(client, packet.offersTls(), answered, closed)));
    }

    private static IOException late() {
        return new IOException("no response in time");
    }

    private Bootstrap bootstrap(Direction.To admitted) {
        Bootstrap bootstrap = new Bootstrap().group(client.eventLoop()).option(ChannelOption.AUTO_READ, false);
        if (Sockets.isFile(admitted.way().addresses().get(0))) {
            bootstrap.channel(Sockets.connectingToFile());
        } else {
            bootstrap.channel(Sockets.connecting()).option(ChannelOption.TCP_NODELAY, true);
            Sockets.endWhenSilent(bootstrap::option);
        }
        int addresses = admitted.way().addresses().size();
        Optional<Duration> timeout = admitted.listener().fallback().map(Fallback::connectTimeout);
        if (timeout.isPresent()) {
            bootstrap.option(
                    ChannelOption.CONNECT_TIMEOUT_MILLIS,
                    Math.toIntExact(timeout.get().toMillis()));
        } else if (addresses > 1) {
            // An address that neither accepts the connection nor refuses it leaves the others their share of the time.
            long share = shared.limits().connect().toMillis() / addresses;
            bootstrap.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(share));
        }
        return bootstrap;
    }

    /** Tries the first address of a route, and then the remaining ones. */
    private void connect(FirstPacket packet, Direction.To admitted, Bootstrap bootstrap) {
        Direction.Way way = admitted.way();
        SocketAddress address = way.addresses().get(0);
        List<? extends SocketAddress> others =
                way.addresses().subList(1, way.addresses().size());
        ChannelFuture connecting = bootstrap.connect(address);
        CompletableFuture<Void> current = attempt;
        current.thenRun(() -> connecting.channel().close());
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                Channel host = connecting.channel();
                if (host.remoteAddress() instanceof InetSocketAddress remote) {
                    verify(packet, admitted, host, remote);
                } else {
                    splice(packet, admitted, host);
                }
            } else if (!current.isDone()) {
                LOG.warn(
                        "session host {} refused the connection: {}", address, Sockets.errorMessage(connected.cause()));
                if (others.isEmpty()) {
                    failOver(packet, admitted, GatewayReason.SESSION_HOST_DOWN, connected.cause());
                } else {
                    connect(packet, admitted.by(new Direction.Way(others, way.ticket())), bootstrap);
                }
            }
        });
    }

    private void verify(FirstPacket packet, Direction.To admitted, Channel host, InetSocketAddress remote) {
        CompletableFuture<Void> current = attempt;
        InetSocketAddress local = (InetSocketAddress) host.localAddress();
        admitted.listener()
                .verify(local, remote)
                .whenCompleteAsync(
                        (verified, failure) -> {
                            if (current.isDone()) {
                                return;
                            }
                            if (failure == null) {
                                admitted.listener().reached(local, remote);
                                splice(packet, admitted, host);
                            } else {
                                LOG.warn("session host {} is not trusted: {}", remote, failure.getMessage());
                                failOver(packet, admitted, GatewayReason.SESSION_HOST_DOWN, failure);
                            }
                        },
                        client.eventLoop());
    }

    /** The client has received nothing yet, so another host can answer its first packet. */
    private void failOver(FirstPacket packet, Direction.To admitted, Reason reason, Throwable cause) {
        Optional<Fallback> fallback = admitted.listener().fallback();
        if (fallback.isEmpty()) {
            turnAway(admitted, reason);
            return;
        }
        foundNobody(admitted);
        stopStarting();
        client.config().setAutoRead(false);
        Optional.ofNullable(client.pipeline().get(SpliceHandler.class)).ifPresent(client.pipeline()::remove);
        attempt.complete(null);
        fallback.get()
                .failed(cause)
                .whenCompleteAsync(
                        (mayRedirect, failure) -> {
                            if (failure != null) {
                                answered(packet, null, failure);
                            } else if (mayRedirect && client.isOpen()) {
                                follow(packet, fallback.get().redirect());
                            } else {
                                shared.refusals().close(client, reason);
                            }
                        },
                        client.eventLoop());
    }

    private void turnAway(Direction.To admitted, Reason reason) {
        foundNobody(admitted);
        shared.refusals().close(client, reason);
    }

    private void splice(FirstPacket packet, Direction.To admitted, Channel host) {
        stopWaiting();
        host.pipeline().addLast(new ScreenWatch(admitted.listener()), new SpliceHandler(client));
        client.pipeline().addLast(new SpliceHandler(host));
        host.writeAndFlush(packet.routed(admitted.way().ticket()));
        host.config().setAutoRead(true);
        client.config().setAutoRead(true);
    }

    void stopWaiting() {
        if (waiting) {
            waiting = false;
            shared.counters().waitingGauge().decrementAndGet();
            counted.ifPresent(shared.waiting()::left);
        }
    }

    private void stopStarting() {
        starting.ifPresent(shared.throttle()::started);
        starting = Optional.empty();
    }
}
