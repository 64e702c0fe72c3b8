package io.usher.node.web;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connection of a client that is idle, sends slowly, or does not read. Vert.x's idle timeout does not serve:
 * every byte restarts it, and it also ends calls that the server is still working on. Used on one event loop only.
 */
public final class ConnectionTimeouts extends ChannelInboundHandlerAdapter {

    private final Channel channel;
    private final Duration requestTimeout;
    private final Duration idleTimeout;
    private Optional<Future<?>> requestTimer = Optional.empty();
    private Optional<Future<?>> idleTimer = Optional.empty();
    private Optional<HttpServerRequest> unanswered = Optional.empty();

    private ConnectionTimeouts(Channel channel, Duration requestTimeout, Duration idleTimeout) {
        this.channel = channel;
        this.requestTimeout = requestTimeout;
        this.idleTimeout = idleTimeout;
    }

    /** Adds the timeouts of {@link WebServer.Settings} to a new connection. */
    public static void install(HttpConnection connection, Duration requestTimeout, Duration idleTimeout) {
        Channel channel = WebServer.channel(connection);
        channel.pipeline().addFirst(new ConnectionTimeouts(channel, requestTimeout, idleTimeout));
    }

    /** Ends the timeouts of a connection that no longer carries requests, such as a WebSocket. */
    public static void remove(Channel channel) {
        of(channel).ifPresent(channel.pipeline()::remove);
    }

    /** Returns a handler that suspends the timeouts from the end of each request to the start of its response. */
    public static Handler<HttpServerRequest> around(
            Handler<HttpServerRequest> handler, Handler<HttpServerResponse> beforeResponse) {
        return request -> of(WebServer.channel(request.connection())).ifPresent(timeouts -> {
            request.response().headersEndHandler(sending -> {
                beforeResponse.handle(request.response());
                restart(request);
            });
            timeouts.unanswered = Optional.of(request);
            handler.handle(request);
        });
    }

    /** A response has begun, or a long one has made progress. */
    static void restart(HttpServerRequest request) {
        of(WebServer.channel(request.connection())).ifPresent(ConnectionTimeouts::responding);
    }

    /** Empty once the connection is closed or upgraded. */
    private static Optional<ConnectionTimeouts> of(Channel channel) {
        return Optional.ofNullable(channel.pipeline().get(ConnectionTimeouts.class));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        requestTimer = start(requestTimeout);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (requestTimer.isEmpty()) {
            requestTimer = start(requestTimeout);
        }
        context.fireChannelRead(bytes);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        cancel();
    }

    private void responding() {
        unanswered = Optional.empty();
        cancel();
        if (channel.isOpen()) {
            idleTimer = start(idleTimeout);
        }
    }

    private Optional<Future<?>> start(Duration timeout) {
        return Optional.of(channel.eventLoop().schedule(this::expire, timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    private void cancel() {
        idleTimer.ifPresent(timer -> timer.cancel(false));
        requestTimer.ifPresent(timer -> timer.cancel(false));
        requestTimer = Optional.empty();
    }

    private void expire() {
        if (unanswered.filter(HttpServerRequest::isEnded).isEmpty()) {
            LimitedTransport.abort(channel);
        }
    }
}
