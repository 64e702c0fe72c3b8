package io.usher.node.web;

import io.netty.channel.Channel;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.Sockets;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.spi.VertxThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 server on a TCP port, with limits on connections and on slow clients. Each server has its own Vert.x
 * instance and threads, so that a busy port does not delay another. Thread-safe.
 */
public final class WebServer implements AutoCloseable {

    /** The same limit as over gRPC: a token with many groups is long. */
    private static final int MAX_HEADER_BYTES = 32 << 10;

    private static final int BACKLOG = 128;
    private static final long HANDSHAKE_TIMEOUT_SECONDS = 5;
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    /** Lets a page compute how long something has lasted, even if the clock of its machine is wrong. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    private final Settings settings;
    private final LimitedTransport transport = new LimitedTransport();
    private final Vertx vertx;

    /**
     * The address and the limits of a server.
     *
     * @param name prefix of its threads' names
     * @param requestTimeout time from the first byte of a request, or from connecting, to the end of the request
     * @param idleTimeout time from the start of a response to the end of the next request
     */
    public record Settings(
            String name,
            InetSocketAddress listen,
            Optional<Tls> tls,
            int eventLoops,
            Duration requestTimeout,
            Duration idleTimeout) {}

    /**
     * PEM files, which are reloaded when they change.
     *
     * @param clientCas the CAs of client certificates; empty to ask for no client certificate
     * @param isCertificateRequired whether the handshake fails for a client that is asked for one and has none
     */
    public record Tls(Path certificate, Path key, Optional<Path> clientCas, boolean isCertificateRequired) {}

    private WebServer(Settings settings) {
        this.settings = settings;
        this.vertx = VertxBootstrap.create()
                .options(new VertxOptions()
                        .setEventLoopPoolSize(settings.eventLoops())
                        .setWorkerPoolSize(1)
                        .setInternalBlockingPoolSize(1)
                        // Otherwise Vert.x creates a cache folder.
                        .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)))
                .transport(transport)
                .threadFactory(new VertxThreadFactory() {
                    @Override
                    public VertxThread newVertxThread(
                            Runnable task, String name, boolean isWorker, long maxTime, TimeUnit unit) {
                        return new VertxThread(task, name.replace("vert.x", settings.name()), isWorker, maxTime, unit);
                    }
                })
                .init()
                .vertx();
    }

    /**
     * Starts a server.
     *
     * @param requests creates the handler of all requests, including those whose {@code decoderResult} is a failure
     * @throws BindException if the address cannot be used
     * @throws IOException if a TLS file cannot be used
     */
    public static WebServer open(Settings settings, Function<Vertx, Handler<HttpServerRequest>> requests)
            throws IOException {
        if (settings.listen().isUnresolved()) {
            throw new BindException("unknown host");
        }
        HttpServerOptions options = options(settings.tls());
        WebServer server = new WebServer(settings);
        Handler<HttpServerRequest> handler = requests.apply(server.vertx);
        try {
            server.vertx
                    .deployVerticle(
                            () -> context -> server.listen(options, handler),
                            new DeploymentOptions().setInstances(settings.eventLoops()))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            server.close();
            BindException failure =
                    new BindException(Sockets.errorMessage(Objects.requireNonNullElse(e.getCause(), e)));
            failure.initCause(e);
            throw failure;
        }
        return server;
    }

    private static HttpServerOptions options(Optional<Tls> secured) throws IOException {
        HttpServerOptions options = new HttpServerOptions()
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setAcceptBacklog(BACKLOG)
                .setMaxHeaderSize(MAX_HEADER_BYTES);
        if (secured.isPresent()) {
            Tls tls = secured.get();
            options.setSsl(true)
                    .setSslHandshakeTimeout(HANDSHAKE_TIMEOUT_SECONDS)
                    .setKeyCertOptions(KeyCertOptions.wrap(ReloadedTls.key(tls.certificate(), tls.key())));
            if (tls.clientCas().isPresent()) {
                options.setTrustOptions(TrustOptions.wrap(
                                ReloadedTls.trust(tls.clientCas().get())))
                        .setClientAuth(tls.isCertificateRequired() ? ClientAuth.REQUIRED : ClientAuth.REQUEST);
            }
        }
        return options;
    }

    private Future<?> listen(HttpServerOptions options, Handler<HttpServerRequest> handler) {
        InetSocketAddress listen = settings.listen();
        Handler<HttpServerRequest> timed =
                ConnectionTimeouts.around(handler, response -> response.putHeader("date", DATE.format(Instant.now())));
        return vertx.createHttpServer(options)
                .connectionHandler(connection ->
                        ConnectionTimeouts.install(connection, settings.requestTimeout(), settings.idleTimeout()))
                .requestHandler(timed)
                .invalidRequestHandler(timed)
                .exceptionHandler(cause -> LOG.debug("an HTTP connection failed: {}", cause.toString()))
                // With port 0 each event loop would get a port of its own.
                .listen(
                        listen.getPort() == 0
                                ? SocketAddress.sharedRandomPort(
                                        1, listen.getAddress().getHostAddress())
                                : SocketAddress.inetSocketAddress(listen));
    }

    /** Returns the event loop that serves a request. */
    public static ScheduledExecutorService eventLoop(HttpServerRequest request) {
        return channel(request.connection()).eventLoop();
    }

    /** Returns the Netty channel below a connection. */
    public static Channel channel(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** Returns the address it listens on. */
    public InetSocketAddress address() {
        return transport.address();
    }

    /** Accepts no new connections, while the open ones continue. */
    public void stopAccepting() {
        transport.stopAccepting();
    }

    @Override
    public void close() {
        transport.closeAll();
        try {
            vertx.close()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            LOG.warn("the {} server did not stop cleanly within {} s", settings.name(), CLOSE_TIMEOUT_SECONDS, e);
        }
    }
}
