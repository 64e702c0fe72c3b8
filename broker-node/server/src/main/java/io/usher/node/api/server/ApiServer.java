package io.usher.node.api.server;

import io.grpc.BindableService;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.access.Authorization;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the clients and agents of one site, as a part of an {@link ApiPort}. Thread-safe. */
public final class ApiServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    private final ApiPort.Listening port;
    private final SiteHandlers handlers;

    ApiServer(ApiPort.Listening port, SiteHandlers handlers) {
        this.port = port;
        this.handlers = handlers;
    }

    /**
     * Starts to listen for the only site on its address.
     *
     * @param authorization authenticates and authorizes callers
     * @param services services beside health and reflection
     * @throws IOException as {@link ApiPort#serve}
     */
    public static ApiServer start(
            ApiServerSettings settings,
            Health health,
            Authorization authorization,
            List<? extends BindableService> services)
            throws IOException {
        SiteId alone = new SiteId("usher");
        return new ApiPort(settings, List.of(alone))
                .serve(new SiteServices(alone, health, authorization, Optional.empty(), services));
    }

    /** Returns the port it listens on. */
    public int port() {
        return port.server().getPort();
    }

    /** Returns the metrics of the site's calls, for monitoring. */
    public CallMetrics metrics() {
        return handlers.metrics();
    }

    /**
     * Fails health checks, accepts no new calls and waits for those in progress. Streams must have been ended before.
     */
    @Override
    public void close() {
        beginStop();
        try {
            if (port.server().isShutdown()) {
                port.awaitEnd();
            } else if (!handlers.calls().awaitNone(ServerLimits.DRAIN)) {
                LOG.warn(
                        "{} calls of site {} did not finish within {}; cancelling them",
                        handlers.calls().underWay(),
                        handlers.site(),
                        ServerLimits.DRAIN);
            }
        } catch (InterruptedException e) {
            port.server().shutdownNow();
            Thread.currentThread().interrupt();
        }
        port.routes().remove(handlers);
        port.joint().leave(handlers.health());
    }

    /**
     * Fails health checks and accepts no new calls of the site, while those in progress continue. If no other site is
     * served, no new connections are accepted either.
     */
    public void beginStop() {
        handlers.leave();
        handlers.health().stopping();
        if (port.routes().areAllLeaving()) {
            port.beginStop();
        }
    }
}
