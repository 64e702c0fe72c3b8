package io.usher.node.gateway.portal.rdp;

import io.usher.node.gateway.portal.http.SharedTicks;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.NetSocket;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One desktop in one tab: passes bytes between the browser's WebSocket and the host. Neither side is read while the
 * other one cannot take more, so a slow browser slows the host down and costs no memory here. Runs on the event loop of
 * the WebSocket.
 *
 * <p>Binary messages are RDP. Text messages are for the page: an empty one is a heartbeat, a JSON object describes the
 * host, and any other one is the reason why the connection ends. The page's own texts are ignored: it sends them to get
 * a TCP reset if the address has moved to another machine.
 */
public final class DesktopRelay {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopRelay.class);

    private static final long HEARTBEAT_MILLIS = 500;
    /** Timeout for the first message, in heartbeats. */
    private static final int BEATS_TO_ASK = 20;
    /** Timeout for the RDP connection sequence, in heartbeats. */
    private static final int BEATS_TO_CONNECT = 180;
    /** Interval between checks that the connection is still allowed, in heartbeats. */
    private static final int BEATS_TO_CHECK = 20;
    /** How long the page waits for the brokers to hear why a host has ended the connection. */
    private static final long REPORT_SECONDS = 5;

    /** Decides about the connection. Its futures complete on the relay's event loop. */
    public interface Admission {

        /** Returns where the token of the browser's first message leads, or fails with a {@link RelayException}. */
        Future<Destination> open(String token);

        /** Hears why no connection to the host was established, before the page does. */
        Future<?> connectFailed(Throwable cause);

        /** Fails with a {@link RelayException} if a connection that was opened has to end. */
        Future<Void> check();

        /** Returns whether the connection to the host is dead, and a new one would take another way. */
        Future<Boolean> hasHostMoved();

        /** Whether the host that was opened has no agent, so that only its packets tell what becomes of a session. */
        boolean isAgentless();

        /** Hears why an agentless host has ended the connection, before the page does. */
        Future<?> hostEnded(HostEnding ending);

        /** Called once, when the connection has ended. */
        void ended();
    }

    private final Vertx vertx;
    private final ServerWebSocket browser;
    private final HostConnector connector;
    private final Admission admission;
    private final MessageBatcher toBrowser;
    private Optional<NetSocket> host = Optional.empty();
    private Optional<ConnectionSequence> sequence = Optional.empty();
    private Optional<TransferFilter> filter = Optional.empty();
    private Optional<HostEnding> ending = Optional.empty();
    private Future<Boolean> moveCheck = Future.succeededFuture(false);
    private long timer;
    private int beats;
    private boolean hasAsked;
    private boolean hasEnded;

    /** Creates a relay that has not read anything yet. */
    public DesktopRelay(Vertx vertx, ServerWebSocket browser, HostConnector connector, Admission admission) {
        this.vertx = vertx;
        this.browser = browser;
        this.connector = connector;
        this.admission = admission;
        this.toBrowser = new MessageBatcher(
                flush -> vertx.runOnContext(later -> flush.run()),
                message -> forward(message, host.orElseThrow(), browser));
    }

    /** Relays until either side ends. */
    public void start() {
        long first = SharedTicks.firstDelay(Duration.ofMillis(HEARTBEAT_MILLIS)).toMillis();
        timer = vertx.setPeriodic(first, HEARTBEAT_MILLIS, tick -> beat());
        browser.closeHandler(closed -> end(GatewayReason.BROWSER_CLOSED));
        browser.exceptionHandler(cause -> broke(GatewayReason.BROWSER_CLOSED, cause));
        browser.binaryMessageHandler(message -> {
            try {
                received(message);
            } catch (RelayException e) {
                fail(e);
            }
        });
    }

    private void received(Buffer message) {
        if (hasEnded || ending.isPresent()) {
            return;
        }
        if (host.isPresent()) {
            forward(filter.orElseThrow().pass(sequence.orElseThrow().pass(message)), browser, host.get());
        } else if (hasAsked) {
            throw RelayException.malformed("no data before the response");
        } else {
            hasAsked = true;
            admission
                    .open(CleanPath.token(message.getBytes()))
                    .compose(destination -> {
                        filter = Optional.of(new TransferFilter(destination.rules()));
                        return connector
                                .connect(destination)
                                .recover(cause ->
                                        admission.connectFailed(cause).transform(heard -> Future.failedFuture(cause)));
                    })
                    .onSuccess(this::connected)
                    .onFailure(this::fail);
        }
    }

    private void connected(HostConnector.Connected connected) {
        NetSocket socket = connected.socket();
        if (hasEnded) {
            socket.close();
            return;
        }
        host = Optional.of(socket);
        sequence = Optional.of(connected.sequence());
        browser.write(connected.answer());
        Optional<HostWatch> watch = admission.isAgentless() ? Optional.of(new HostWatch()) : Optional.empty();
        socket.handler(bytes -> {
            filter.orElseThrow().watchHost(bytes);
            watch.flatMap(reader -> reader.read(bytes))
                    .ifPresentOrElse(given -> hostEnded(socket, given), () -> toBrowser.add(bytes));
        });
        socket.exceptionHandler(cause -> broke(GatewayReason.HOST_CLOSED, cause));
        socket.endHandler(closed -> end(GatewayReason.HOST_CLOSED));
    }

    /** The browser's client does not get these last bytes: it would end the connection before the page knows why. */
    private void hostEnded(NetSocket socket, HostEnding given) {
        if (ending.isPresent()) {
            return;
        }
        ending = Optional.of(given);
        socket.endHandler(null)
                .exceptionHandler(cause -> LOG.debug("a host reset the connection that it had ended", cause))
                .close();
        admission.hostEnded(given).timeout(REPORT_SECONDS, TimeUnit.SECONDS).onComplete(heard -> end(given.reason()));
    }

    private void forward(Buffer bytes, ReadStream<Buffer> from, WriteStream<Buffer> to) {
        if (hasEnded || browser.isClosed()) {
            return;
        }
        to.write(bytes);
        if (to.writeQueueFull()) {
            from.pause();
            to.drainHandler(drained -> from.resume());
        }
    }

    private void beat() {
        beats++;
        boolean isConnected = sequence.filter(ConnectionSequence::isOver).isPresent();
        if (!isConnected && beats >= (hasAsked ? BEATS_TO_CONNECT : BEATS_TO_ASK)) {
            fail(new RelayException(GatewayReason.TIMEOUT, "the browser did not finish connecting in time"));
            return;
        }
        if (isConnected && beats % BEATS_TO_CHECK == 0) {
            admission.check().onFailure(this::fail);
        }
        if (isConnected && moveCheck.isComplete()) {
            moveCheck = admission
                    .hasHostMoved()
                    .onSuccess(this::endIfMoved)
                    .onFailure(cause -> LOG.debug("could not check whether a host has moved", cause));
        }
        if (!browser.isClosed() && !browser.writeQueueFull()) {
            browser.writeTextMessage("");
        }
    }

    private void endIfMoved(boolean hasMoved) {
        if (hasMoved && !hasEnded) {
            fail(new RelayException(
                    GatewayReason.HOST_UNREACHABLE, "another gateway has taken over the agentless host"));
        }
    }

    private void fail(Throwable cause) {
        if (cause instanceof RelayException known) {
            LOG.info(
                    "ended client={} reason={}: {}",
                    browser.remoteAddress(),
                    known.reason().code(),
                    known.getMessage());
            end(known.reason());
        } else {
            LOG.warn("desktop connection of client={} failed", browser.remoteAddress(), cause);
            end(GatewayReason.INTERNAL);
        }
    }

    private void broke(Reason reason, Throwable cause) {
        LOG.debug("desktop connection of client={} was lost", browser.remoteAddress(), cause);
        end(reason);
    }

    private void end(Reason reason) {
        toBrowser.flush();
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        vertx.cancelTimer(timer);
        host.ifPresent(NetSocket::close);
        if (!browser.isClosed()) {
            browser.writeTextMessage(
                    ending.map(HostEnding::reason).orElse(reason).code());
            browser.close();
        }
        admission.ended();
    }
}
