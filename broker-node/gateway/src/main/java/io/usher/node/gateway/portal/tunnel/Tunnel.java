package io.usher.node.gateway.portal.tunnel;

import com.google.common.base.Throwables;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.usher.node.gateway.portal.http.SharedTicks;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.rdp.TicketInsertion;
import io.usher.node.wire.Sockets;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One tunnel: answers the client's four requests, and then relays RDP between the client and the host of its token.
 * Neither side is read while the other one cannot take more. Runs on the event loop of its {@link ClientLink}.
 */
final class Tunnel {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);

    private static final int CLOSE_RESPONSE_SECONDS = 2;

    /** What the tunnel waits for. */
    private enum State {
        HANDSHAKE,
        TOKEN,
        ADMISSION,
        AUTHORIZATION,
        CHANNEL,
        HOST,
        FIRST_RDP_PACKET,
        DATA,
        CLOSE_RESPONSE,
        CLOSED
    }

    private final ClientLink client;
    private final TunnelAdmission admission;
    private final TunnelRegistry registry;
    private final PacketParser parser = new PacketParser();
    private final TicketInsertion firstPacket = new TicketInsertion();
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private State state = State.HANDSHAKE;
    private Optional<TunnelTarget> target = Optional.empty();
    private Optional<HostLink> host = Optional.empty();
    private boolean hasHostAnswered;

    /** Creates a tunnel that the registry counts as pending. */
    Tunnel(ClientLink client, TunnelAdmission admission, TunnelRegistry registry) {
        this.client = client;
        this.admission = admission;
        this.registry = registry;
    }

    void start(TunnelLimits limits) {
        require(State.ADMISSION, limits.toPresentToken());
        require(State.DATA, limits.toConnect());
        long interval = limits.keepAlive().toNanos();
        timers.add(
                client.eventLoop().scheduleWithFixedDelay(this::keepAlive, interval, interval, TimeUnit.NANOSECONDS));
        long first = SharedTicks.firstDelay(limits.keepAlive().dividedBy(2)).toNanos();
        timers.add(
                client.eventLoop().scheduleAtFixedRate(this::checkSignIn, first, interval / 2, TimeUnit.NANOSECONDS));
    }

    /** The tunnel stays open while the brokers are unavailable. */
    private void checkSignIn() {
        target.ifPresent(admitted -> admitted.mayStay()
                .get()
                .onSuccess(mayStay -> {
                    if (!mayStay) {
                        execute(() -> fail(TunnelFailure.SIGNED_OUT, "the sign-in for " + admitted + " has ended"));
                    }
                })
                .onFailure(cause -> LOG.debug("could not check the sign-in for {}", admitted, cause)));
    }

    private void require(State reached, Duration limit) {
        Runnable check = () -> {
            if (state.compareTo(reached) < 0) {
                fail(TunnelFailure.TIMEOUT, "still waiting for " + state + " after " + limit.toSeconds() + " s");
            }
        };
        timers.add(client.eventLoop().schedule(check, limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    private void keepAlive() {
        if (state == State.DATA && client.outbound().isWritable()) {
            client.send(GatewayPackets.keepAlive());
        }
    }

    /** Runs a task on the tunnel's event loop. It is the only method for other threads. */
    void execute(Runnable task) {
        if (client.eventLoop().inEventLoop()) {
            task.run();
        } else {
            client.eventLoop().execute(task);
        }
    }

    /** Starts to read the client's packets from a connection. */
    // Netty reports a failed close through the pipeline.
    @SuppressWarnings("FutureReturnValueIgnored")
    void readFrom(ChannelHandlerContext connection) {
        if (state == State.CLOSED) {
            connection.close();
        } else {
            client.readFrom(connection);
            client.read();
        }
    }

    void fromClient(ByteBuf bytes) {
        if (state == State.CLOSED) {
            return;
        }
        parser.add(bytes);
        try {
            for (var packet = parser.next(); packet.isPresent() && state != State.CLOSED; packet = parser.next()) {
                handle(packet.get());
            }
        } catch (ProtocolException e) {
            fail(TunnelFailure.PROTOCOL, String.valueOf(e.getMessage()));
        }
    }

    private void handle(ClientPacket packet) throws ProtocolException {
        if (packet instanceof ClientPacket.Data data && (state == State.DATA || state == State.FIRST_RDP_PACKET)) {
            relay(data.bytes());
        } else if (packet instanceof ClientPacket.Handshake handshake && state == State.HANDSHAKE) {
            shakeHands(handshake);
        } else if (packet instanceof ClientPacket.CreateTunnel request && state == State.TOKEN) {
            state = State.ADMISSION;
            Future.succeededFuture(request.token())
                    .compose(token -> admission.admit(token, client.address()))
                    .onComplete(verdict -> execute(() -> decided(verdict)));
        } else if (packet instanceof ClientPacket.Authorize && state == State.AUTHORIZATION) {
            state = State.CHANNEL;
            client.send(GatewayPackets.authorizeResponse());
        } else if (packet instanceof ClientPacket.CreateChannel && state == State.CHANNEL) {
            state = State.HOST;
            connect();
        } else if (packet instanceof ClientPacket.CloseChannel) {
            client.send(GatewayPackets.closeResponse());
            close();
        } else if (packet instanceof ClientPacket.CloseResponse && state == State.CLOSE_RESPONSE) {
            close();
        } else if (!(packet instanceof ClientPacket.KeepAlive) && state != State.CLOSE_RESPONSE) {
            // Keep-alives get no answer, since FreeRDP answers each of them. Data may cross the gateway's close packet.
            throw new ProtocolException(
                    "expected " + state + ", found " + packet.getClass().getSimpleName());
        }
    }

    private void shakeHands(ClientPacket.Handshake handshake) {
        if (handshake.offersToken()) {
            state = State.TOKEN;
            client.send(GatewayPackets.handshakeResponse(GatewayPackets.SUCCESS));
        } else {
            client.send(GatewayPackets.handshakeResponse(GatewayPackets.CAPABILITY_MISMATCH));
            fail(TunnelFailure.NO_TOKEN, "the client has no token; open an .rdp file from the portal");
        }
    }

    private void decided(AsyncResult<TunnelTarget> verdict) {
        if (state == State.CLOSED) {
            return;
        }
        if (verdict.succeeded()) {
            state = State.AUTHORIZATION;
            target = Optional.of(verdict.result());
            registry.leavePending(client.address());
            registry.metrics().open(client.transport()).inc();
            LOG.info(
                    "admitted client={} session={} to={} tunnel={}",
                    client.address().getHostAddress(),
                    verdict.result().session(),
                    verdict.result().addresses(),
                    client.transport());
            client.send(GatewayPackets.tunnelResponse(GatewayPackets.SUCCESS));
        } else if (verdict.cause() instanceof RelayException refusal) {
            client.send(GatewayPackets.tunnelResponse(GatewayPackets.TOKEN_REFUSED));
            fail(TunnelFailure.TOKEN_REFUSED, refusal.reason().code() + ": " + refusal.getMessage());
        } else {
            LOG.debug("the decision about a tunnel failed", verdict.cause());
            client.send(GatewayPackets.tunnelResponse(GatewayPackets.INTERNAL_ERROR));
            fail(TunnelFailure.INTERNAL, verdict.cause().toString());
        }
    }

    private void connect() {
        var _ = HostLink.open(this, client.eventLoop(), target.orElseThrow().addresses())
                .whenComplete(
                        (link, failure) -> execute(failure == null ? () -> connected(link) : () -> failOver(failure)));
    }

    private void connected(HostLink link) {
        if (isEnding()) {
            link.close();
            return;
        }
        host = Optional.of(link);
        if (state == State.HOST) {
            state = State.FIRST_RDP_PACKET;
            client.send(GatewayPackets.channelResponse(GatewayPackets.SUCCESS));
        } else {
            link.write(firstPacket.repeat(target.orElseThrow().ticket()));
            link.flush();
        }
        clientWritabilityChanged();
    }

    /** Before its first RDP packet it is the client that is late, and the host is right to close. */
    void hostClosed() {
        if (state == State.DATA && !hasHostAnswered) {
            host = Optional.empty();
            failOver(new IOException("closed without a response"));
        } else if (!isEnding()) {
            closeChannel(GatewayPackets.HOST_CLOSED);
        }
    }

    private void failOver(Throwable cause) {
        if (isEnding()) {
            return;
        }
        var _ = target.orElseThrow()
                .fallback()
                .apply(cause)
                .whenComplete((next, refusal) -> execute(() -> {
                    if (refusal != null || next.isEmpty()) {
                        giveUp(Objects.requireNonNullElse(refusal, cause));
                    } else if (!isEnding()) {
                        target = next;
                        connect();
                    }
                }));
    }

    private void giveUp(Throwable cause) {
        if (state == State.HOST) {
            client.send(GatewayPackets.channelResponse(GatewayPackets.HOST_UNREACHABLE));
        }
        fail(
                TunnelFailure.HOST_UNREACHABLE,
                target.orElseThrow().addresses() + ": " + Sockets.errorMessage(Throwables.getRootCause(cause)));
    }

    private void relay(ByteBuf bytes) throws ProtocolException {
        registry.metrics().toHost().inc(bytes.readableBytes());
        if (state == State.DATA) {
            host.orElseThrow(() -> new ProtocolException("expected no data before the host's response"))
                    .write(bytes);
            return;
        }
        firstPacket.add(bytes, target.orElseThrow().ticket()).ifPresent(withTicket -> {
            state = State.DATA;
            host.orElseThrow().write(withTicket);
        });
    }

    void clientReadComplete() {
        host.ifPresent(HostLink::flush);
        hostWritabilityChanged();
    }

    /** The client is read on demand, since its connection may have another event loop, whose tasks would pile up. */
    void hostWritabilityChanged() {
        if (state != State.CLOSED && host.map(HostLink::isWritable).orElse(true)) {
            client.read();
        }
    }

    void fromHost(ByteBuf bytes) {
        hasHostAnswered = true;
        registry.metrics().toClient().inc(bytes.readableBytes());
        while (bytes.isReadable() && !isEnding()) {
            client.write(GatewayPackets.data(client.outbound().alloc(), bytes));
        }
        client.flush();
    }

    void clientWritabilityChanged() {
        host.ifPresent(link -> link.setReading(client.outbound().isWritable()));
    }

    private void fail(TunnelFailure failure, String detail) {
        boolean isFirst = !isEnding();
        if (isFirst) {
            registry.failed(client.address(), failure, detail);
        }
        if (failure == TunnelFailure.PROTOCOL) {
            // A response could not be parsed.
            close();
        } else if (isFirst) {
            closeChannel(
                    failure == TunnelFailure.HOST_UNREACHABLE
                            ? GatewayPackets.HOST_CLOSED
                            : GatewayPackets.CONNECTION_ABORTED);
        }
    }

    private boolean isEnding() {
        return state == State.CLOSE_RESPONSE || state == State.CLOSED;
    }

    /** Closes the channel, if there is one, and then the tunnel (MS-TSGU 3.3.5.5). No more RDP passes meanwhile. */
    private void closeChannel(int reason) {
        if (state != State.FIRST_RDP_PACKET && state != State.DATA) {
            close();
            return;
        }
        state = State.CLOSE_RESPONSE;
        host.ifPresent(HostLink::close);
        host = Optional.empty();
        timers.add(client.eventLoop().schedule(this::close, CLOSE_RESPONSE_SECONDS, TimeUnit.SECONDS));
        client.send(GatewayPackets.closeChannel(reason));
        client.read();
    }

    /** Closes both sides, each after it has got what is on its way. */
    void close() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        timers.forEach(timer -> timer.cancel(false));
        if (target.isPresent()) {
            registry.metrics().open(client.transport()).dec();
        } else {
            registry.leavePending(client.address());
        }
        host.ifPresent(HostLink::close);
        client.close();
    }
}
