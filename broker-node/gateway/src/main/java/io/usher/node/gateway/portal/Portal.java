package io.usher.node.gateway.portal;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.gateway.BrokerCheck;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.portal.http.BrowserRules;
import io.usher.node.gateway.portal.http.HeartbeatRoute;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.portal.http.RequestBodies;
import io.usher.node.gateway.portal.rdp.HostConnector;
import io.usher.node.gateway.portal.tunnel.TunnelLimits;
import io.usher.node.gateway.portal.tunnel.Tunnels;
import io.usher.node.gateway.site.PortalSettings;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.process.WarmUp;
import io.usher.node.web.ConnectionTimeouts;
import io.usher.node.web.StaticFiles;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The web server of a gateway. It listens at a socket in a private directory: the gateway's listener owns the port, and
 * passes on the connections that are not RDP. Closing it ends every desktop in a tab.
 */
public final class Portal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Portal.class);

    /** From the first byte of a request to its last. Enough for the largest one at 40 kbit/s. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    /** For a client to read a response, such as the RDP client's code on a slow line. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);
    /** The page has its RDP client send half of this at most. */
    private static final int MESSAGE_BYTES = 64 << 10;
    /** Other servers of the same domain set cookies, too. */
    private static final int HEADER_BYTES = 16 << 10;
    /** Longer than any request waits for the brokers. Desktops have a heartbeat. */
    private static final int IDLE_SECONDS = 60;

    /** When all users of a failed gateway arrive, a handshake that is given up only comes again. */
    private static final int HANDSHAKE_SECONDS = 30;

    private static final int MAX_THREADS = 8;

    private final Vertx vertx;
    private final Router router;
    private final Path socket;
    private final PortalSettings settings;
    private final Optional<PortalTls> tls;
    private final BrowserRules rules;
    private final PortalConfig config;

    private Portal(Vertx vertx, Path socket, PortalSettings settings, Optional<PortalTls> tls, PortalConfig config) {
        this.tls = tls;
        this.rules = new BrowserRules(host -> tls.isPresent() && tls.get().isTrusted(host), config.proxies());
        this.config = config;
        this.vertx = vertx;
        this.router = Router.router(vertx);
        this.socket = socket;
        this.settings = settings;
    }

    /**
     * Starts a portal.
     *
     * @param registry gets the portal's metrics
     * @throws IOException if a file of the configuration cannot be used
     */
    public static Portal open(PortalConfig config, SiteFollower site, Assigner assigner, PrometheusRegistry registry)
            throws IOException {
        return open(config, site, assigner, registry, REQUEST_TIMEOUT);
    }

    static Portal open(
            PortalConfig config,
            SiteFollower site,
            Assigner assigner,
            PrometheusRegistry registry,
            Duration requestTimeout)
            throws IOException {
        Optional<PortalTls> tls = config.tls().isPresent()
                ? Optional.of(new PortalTls(config.tls().get()))
                : Optional.empty();
        PortalSettings settings = new PortalSettings(config, site);
        Path socket = SocketDirectory.create(System.getenv()).resolve("web.sock");
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(threads)
                .setPreferNativeTransport(true)
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
        Portal portal = new Portal(vertx, socket, settings, tls, config);
        portal.addRoutes(assigner, registry);
        try {
            join(vertx.deployVerticle(
                    () -> context ->
                            Future.all(portal.listen(requestTimeout, false), portal.listen(requestTimeout, true)),
                    new DeploymentOptions().setInstances(threads)));
        } catch (CompletionException e) {
            portal.close();
            throw new IOException("cannot serve the portal at " + socket + ": " + e.getMessage(), e);
        }
        return portal;
    }

    private static HttpServerOptions options() {
        return new HttpServerOptions()
                .setUseProxyProtocol(true)
                .setHttp2ClearTextEnabled(false)
                .setIdleTimeout(IDLE_SECONDS)
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                .setMaxHeaderSize(HEADER_BYTES)
                .setMaxWebSocketFrameSize(MESSAGE_BYTES)
                .setMaxWebSocketMessageSize(MESSAGE_BYTES)
                // RDP compresses its own graphics.
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
    }

    private void addRoutes(Assigner assigner, PrometheusRegistry registry) {
        SiteClient brokers = assigner.brokers();
        Catalog catalog = new Catalog(brokers, assigner.gateway());
        PortalMetrics metrics = new PortalMetrics(registry);
        AccountChecks accounts = new AccountChecks(vertx, brokers, settings::methods, settings::awaitAccepted);
        SignOuts signOuts = new SignOuts(vertx, brokers);
        ScreenLocks locks = new ScreenLocks(brokers, signOuts);
        SignInCookies cookies = new SignInCookies(brokers, accounts, signOuts);
        Replies replies = new Replies();
        Attempts attempts = new Attempts(brokers, replies);
        FileTokens tokens = new FileTokens(assigner, accounts, locks, InstantSource.system());
        new TunnelRoute(new Tunnels(tokens, TunnelLimits.DEFAULT, registry), rules).addTo(router);
        router.route().handler(rules).failureHandler(replies::failed);
        router.post()
                .handler(new RequestBodies(
                        exchange -> cookies.findInBackground(exchange).map(Optional::isPresent)));
        OidcRoutes provider = new OidcRoutes(settings, cookies, replies, attempts);
        new SignInRoutes(cookies, settings, new PasswordChecks(brokers), provider, metrics, attempts).addTo(router);
        new FactorRoutes(brokers, cookies, settings).addTo(router);
        new LaunchRoutes(assigner, cookies, catalog, new RdpDownloads(config, settings, tokens, brokers), locks)
                .addTo(router);
        router.post("/api/branding").handler(Replies.jsonUnlessKnown(new BrandingRoute(brokers)::get));
        router.post("/api/client-crash").handler(Replies.json(cookies.required(new ClientCrashRoute(metrics)::report)));
        new LogonRoutes(brokers, catalog, assigner.reports()).addTo(router, cookies);
        addSockets(assigner, cookies, locks, replies, metrics);
        router.post("/console/:service/:method").handler(new ConsoleRoute(brokers, cookies));
        new HealthRoute(BrokerCheck.ofPortal(brokers)).addTo(router, vertx);
        addPages();
        // Otherwise Vert.x logs every malformed URL, and anyone can send those.
        router.errorHandler(400, replies::failed);
    }

    private void addSockets(
            Assigner assigner, SignInCookies cookies, ScreenLocks locks, Replies replies, PortalMetrics metrics) {
        HostConnector connector = new HostConnector(vertx, settings::awaitDomain);
        ListenerProbes probes = new ListenerProbes(connector);
        router.post("/api/probe-host").handler(Replies.json(cookies.required(probes::report)));
        router.get("/api/desktop")
                .handler(new DesktopRoute(
                        assigner.brokers(), assigner.reports(), cookies, locks, connector, probes, replies, metrics));
        router.get("/api/heartbeat").handler(new HeartbeatRoute());
    }

    private void addPages() {
        router.getWithRegex("/console").handler(context -> context.redirect("/console/"));
        router.get("/console/*").handler(Replies.files("/console", StaticFiles.console()));
        router.get().handler(Replies.files("", new StaticFiles("/io/usher/node/gateway/portal/pages")));
    }

    private Future<?> listen(Duration requestTimeout, boolean isSharedAddress) {
        HttpServerOptions options = options();
        tls.ifPresent(present -> present.secure(options, isSharedAddress));
        return vertx.createHttpServer(options)
                .connectionHandler(
                        connection -> ConnectionTimeouts.install(connection, requestTimeout, RESPONSE_TIMEOUT))
                .requestHandler(ConnectionTimeouts.around(router, response -> {}))
                .exceptionHandler(cause -> LOG.debug("a browser's connection failed", cause))
                .listen(SocketAddress.domainSocketAddress((isSharedAddress ? sharedSocket() : socket).toString()));
    }

    /** Returns how users can sign in at present. */
    public SignInMethods methods() {
        return settings.methods();
    }

    /** Returns the proxy for requests that leave the site. */
    public ProxySelector proxy() {
        return settings.proxy();
    }

    /**
     * Returns the socket for connections to an address, each with a header of the PROXY protocol. The shared address
     * has its own, because a client that connects to an IP address sends no name by which to choose the certificate.
     */
    public Path socket(InetAddress destination) {
        return tls.isPresent() && tls.get().isShared(destination) ? sharedSocket() : socket;
    }

    /** Starts the warm-up. A portal without TLS runs on loopback only, and has little to warm up. */
    public void warmUp() {
        if (tls.isPresent()) {
            WarmUp.start(this::exercise);
        }
    }

    WarmUp.Exercise exercise() {
        return new PortalWarmUp(vertx, socket);
    }

    List<Route> routes() {
        return router.getRoutes();
    }

    private Path sharedSocket() {
        return socket.resolveSibling("all.sock");
    }

    /** Returns its certificates; empty if it serves plain HTTP. */
    public Optional<PortalTls> tls() {
        return tls;
    }

    @Override
    public void close() {
        join(vertx.close());
        settings.close();
        try {
            Files.deleteIfExists(socket);
            Files.deleteIfExists(sharedSocket());
            Files.delete(socket.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + socket, e);
        }
    }

    private static void join(Future<?> step) {
        step.toCompletionStage().toCompletableFuture().join();
    }
}
