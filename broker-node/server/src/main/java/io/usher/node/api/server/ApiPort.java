package io.usher.node.api.server;

import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.call.CallLog;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.InProcessLink;
import io.usher.node.wire.Sockets;
import io.usher.node.wire.UnauthenticatedConnections;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address on which this process serves clients and agents, of one site or of several. It listens while at least one
 * site is served. Thread-safe.
 */
public final class ApiPort {

    private static final Logger LOG = LoggerFactory.getLogger(ApiPort.class);

    private final ApiServerSettings settings;
    private final SortedSet<String> sites = new TreeSet<>();
    private final HttpListener.Plan side;
    private final UnauthenticatedConnections connections =
            new UnauthenticatedConnections(ServerLimits.UNAUTHENTICATED_CONNECTIONS);
    /** Guarded by this. */
    private Optional<Listening> listening = Optional.empty();

    /**
     * A server while it listens.
     *
     * @param local the same API for root, at a socket of this machine
     * @param joint health of all sites together
     * @param side another listener, open for as long
     */
    record Listening(
            Server server, Optional<LocalSocket> local, SiteRoutes routes, CombinedHealth joint, HttpListener side) {

        /** Accepts no new connections, while calls in progress continue. */
        void beginStop() {
            joint.whole().stopping();
            server.shutdown();
            local.ifPresent(socket -> socket.server().shutdown());
            side.beginStop();
        }

        /** Waits a limited time for calls in progress. */
        void awaitEnd() throws InterruptedException {
            if (!server.awaitTermination(ServerLimits.DRAIN.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("calls did not finish within {}; ending them", ServerLimits.DRAIN);
                server.shutdownNow();
                server.awaitTermination(1, TimeUnit.SECONDS);
            }
            if (local.isPresent()) {
                local.get().server().shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
            }
            for (SiteHandlers site : routes.present()) {
                site.calls().awaitNone(ServerLimits.DRAIN);
            }
            side.close();
        }
    }

    /**
     * An address that does not listen yet.
     *
     * @param sites the sites that this process serves there; calls for a site that is not ready are refused with an
     *     error that allows a retry
     */
    public ApiPort(ApiServerSettings settings, Collection<SiteId> sites) {
        this(settings, sites, HttpListener.Plan.NONE);
    }

    /**
     * An address that does not listen yet.
     *
     * @param sites as above
     * @param side another listener, open as long as this one
     */
    public ApiPort(ApiServerSettings settings, Collection<SiteId> sites, HttpListener.Plan side) {
        this.settings = settings;
        this.side = side;
        sites.forEach(site -> this.sites.add(site.value()));
        if (this.sites.isEmpty()) {
            throw new IllegalArgumentException("expected a site to serve, found none");
        }
    }

    /**
     * Starts to serve a site.
     *
     * @throws IOException when the address cannot be used, a certificate cannot be read, or the address lies beyond
     *     loopback and there is no certificate; says what to do
     */
    public synchronized ApiServer serve(SiteServices services) throws IOException {
        if (!sites.contains(services.site().value())) {
            throw new IllegalArgumentException("expected one of the sites " + sites + ", found " + services.site());
        }
        Optional<Listening> open = open();
        Listening present = open.isPresent() ? open.get() : build();
        SiteHandlers handlers = new SiteHandlers(
                services, ServerLimits.CALLS / sites.size(), present.joint().whole());
        present.routes().add(handlers);
        present.joint().join(handlers.health());
        if (open.isEmpty()) {
            listen(present);
            listening = Optional.of(present);
        }
        LOG.info(
                "serving clients and agents of site {} on {}",
                services.site(),
                present.server().getListenSockets());
        return new ApiServer(present, handlers);
    }

    /** Returns the number of connections to the address. */
    public UnauthenticatedConnections.Figures connections() {
        return connections.figures();
    }

    /** Returns the server; first waits for the end of one that is closing, since it still uses the address. */
    private Optional<Listening> open() throws IOException {
        if (listening.isPresent() && listening.get().server().isShutdown()) {
            try {
                listening.get().awaitEnd();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while the previous API server was stopping");
            }
            listening = Optional.empty();
        }
        return listening;
    }

    /** Accepts no new connections, for any site, and fails health checks. */
    public synchronized void beginStop() {
        listening.ifPresent(present -> {
            present.routes().present().forEach(site -> {
                site.leave();
                site.health().stopping();
            });
            present.beginStop();
        });
    }

    private Listening build() throws IOException {
        SiteRoutes routes = new SiteRoutes(sites);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(requireSafe(settings), credentials(settings));
        ConnectionThreads.serveClients(builder);
        connections.guard(builder);
        limit(builder, settings.agentMessageBytes());
        UnaryDispatcher other = new UnaryDispatcher(routes, settings.tls().isPresent());
        return new Listening(
                server(builder, routes),
                settings.socket().map(file -> local(file, routes)),
                routes,
                new CombinedHealth(sites.size()),
                side.to(other));
    }

    private LocalSocket local(Path file, SiteRoutes routes) {
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(Sockets.at(file), InsecureServerCredentials.create());
        ConnectionThreads.serveAtFile(builder);
        limit(builder, settings.agentMessageBytes());
        return new LocalSocket(file, server(builder, routes));
    }

    /** Returns a server for one site that only this process can reach. Its calls are not logged. */
    public static Server inProcess(InProcessLink link, SiteServices services) {
        SiteRoutes routes = new SiteRoutes(new TreeSet<>(List.of(services.site().value())));
        routes.add(new SiteHandlers(services, ServerLimits.CALLS, services.health()));
        NettyServerBuilder builder = link.server();
        limit(builder, ServerLimits.CLIENT_MESSAGE_BYTES);
        return builder.directExecutor().fallbackHandlerRegistry(routes).build();
    }

    private static Server server(NettyServerBuilder builder, SiteRoutes routes) {
        return builder
                // The handler of a call never blocks, so another thread would only add cost.
                .directExecutor()
                .intercept(new CallLog())
                .fallbackHandlerRegistry(routes)
                .build();
    }

    private void listen(Listening present) throws IOException {
        try {
            present.server().start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + settings.listen() + " for clients: " + e.getMessage()
                            + "; free the port or set another api.listen",
                    e);
        }
        try {
            if (present.local().isPresent()) {
                present.local().get().open();
            }
            present.side().open();
        } catch (IOException e) {
            present.server().shutdownNow();
            present.local().ifPresent(socket -> socket.server().shutdownNow());
            throw e;
        }
    }

    private static void limit(NettyServerBuilder builder, int messageBytes) {
        builder.addStreamTracerFactory(MessageSizeGuard.factory(ServerLimits.UNFINISHED_BYTES))
                .maxInboundMessageSize(messageBytes)
                .maxInboundMetadataSize(ServerLimits.METADATA_BYTES)
                .maxConcurrentCallsPerConnection(ServerLimits.CALLS_PER_CONNECTION)
                .maxRstFramesPerWindow(ServerLimits.RESETS, ServerLimits.RESET_WINDOW_SECONDS)
                .flowControlWindow(ServerLimits.FLOW_CONTROL_WINDOW_BYTES)
                .handshakeTimeout(millis(ServerLimits.HANDSHAKE), TimeUnit.MILLISECONDS)
                .maxConnectionIdle(millis(ServerLimits.CONNECTION_IDLE), TimeUnit.MILLISECONDS)
                .maxConnectionAge(millis(ServerLimits.CONNECTION_AGE), TimeUnit.MILLISECONDS)
                .maxConnectionAgeGrace(millis(ServerLimits.CONNECTION_AGE_GRACE), TimeUnit.MILLISECONDS)
                .keepAliveTime(millis(ServerLimits.KEEPALIVE), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(millis(ServerLimits.KEEPALIVE_TIMEOUT), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(millis(ServerLimits.PERMITTED_KEEPALIVE), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(false);
    }

    private static InetSocketAddress requireSafe(ApiServerSettings settings) throws IOException {
        InetSocketAddress listen = settings.listen();
        if (listen.isUnresolved()) {
            throw new IOException("the host name of " + listen + " cannot be resolved; correct api.listen");
        }
        if (settings.tls().isEmpty() && !listen.getAddress().isLoopbackAddress()) {
            throw new IOException("without TLS a broker listens on loopback only, found " + listen
                    + "; set api-tls.certificate and api-tls.key, or listen on 127.0.0.1");
        }
        return listen;
    }

    private static ServerCredentials credentials(ApiServerSettings settings) throws IOException {
        if (settings.tls().isEmpty()) {
            return InsecureServerCredentials.create();
        }
        ApiServerSettings.Tls tls = settings.tls().get();
        TlsServerCredentials.Builder builder =
                TlsServerCredentials.newBuilder().keyManager(ReloadedTls.key(tls.certificate(), tls.key()));
        if (tls.clientAuthorities().isPresent()) {
            builder.trustManager(ReloadedTls.trust(tls.clientAuthorities().get()))
                    .clientAuth(
                            tls.isCertificateNeeded()
                                    ? TlsServerCredentials.ClientAuth.REQUIRE
                                    : TlsServerCredentials.ClientAuth.OPTIONAL);
        }
        return builder.build();
    }

    private static long millis(Duration duration) {
        return duration.toMillis();
    }
}
