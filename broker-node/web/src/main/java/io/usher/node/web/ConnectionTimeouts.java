package io.usher.node.web;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connection of a client that is idle, sends slowly, or does not read. Vert.x's idle timeout does not serve:
 * every byte restarts it, and it also ends calls that the server is still working on. Used on one event loop only.
 */
final class ConnectionTimeouts extends ChannelInboundHandlerAdapter {

    private final Channel channel;
    private final Duration requestTimeout;
    private final Duration idleTimeout;
    private Optional<Future<?>> requestTimer = Optional.empty();
    private Optional<Future<?>> idleTimer = Optional.empty();
    private Optional<HttpServerRequest> unanswered = Optional.empty();

    /** The timeouts are those of {@link WebServer.Settings}. */
    ConnectionTimeouts(Channel channel, Duration requestTimeout, Duration idleTimeout) {
        this.channel = channel;
        this.requestTimeout = requestTimeout;
        this.idleTimeout = idleTimeout;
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

    /** No timeout applies from the end of this request to the start of its response. */
    void handling(HttpServerRequest request) {
        unanswered = Optional.of(request);
    }

    void responding() {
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
