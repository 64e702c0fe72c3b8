package io.usher.node.http;

import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.HttpListener;
import io.usher.node.api.server.UnaryDispatcher;
import io.usher.node.web.StaticFiles;
import io.usher.node.web.WebServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves calls over HTTP/1.1 with JSON (the Connect protocol), and the pages of the console. Uses the TLS of the API
 * where that is configured, also on loopback. Thread-safe.
 */
public final class CallPort implements HttpListener {

    private static final int EVENT_LOOPS = 2;

    /** Long enough for browsers and libraries to use a connection again, and for a slow link to deliver a request. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(CallPort.class);

    private final Settings settings;
    private final UnaryDispatcher calls;
    private final StaticFiles pages;
    /** Guarded by this. */
    private Optional<WebServer> server = Optional.empty();

    /**
     * The address and the limits of the port.
     *
     * @param tls that of the API; without it the address has to be on loopback
     * @param timeout time from one answer to the end of the next request on a connection
     */
    public record Settings(InetSocketAddress listen, Optional<Tls> tls, Duration timeout) {

        /** With the default timeout. */
        public Settings(InetSocketAddress listen, Optional<Tls> tls) {
            this(listen, tls, DEFAULT_TIMEOUT);
        }
    }

    /** An address that is not listened on yet. */
    public CallPort(Settings settings, UnaryDispatcher calls, StaticFiles pages) {
        this.settings = settings;
        this.calls = calls;
        this.pages = pages;
    }

    @Override
    public synchronized void open() throws IOException {
        InetSocketAddress listen = settings.listen();
        Optional<Tls> tls = settings.tls();
        if (tls.isEmpty() && (listen.isUnresolved() || !listen.getAddress().isLoopbackAddress())) {
            throw new IOException("without TLS calls over HTTP are accepted on loopback only, found " + listen
                    + "; set api-tls.certificate and api-tls.key, or another http.listen");
        }
        WebServer.Settings web = new WebServer.Settings(
                "http", listen, tls.map(CallPort::files), EVENT_LOOPS, settings.timeout(), settings.timeout());
        try {
            server = Optional.of(WebServer.open(web, vertx -> new HttpRequests(vertx, calls, pages)));
        } catch (BindException e) {
            throw new IOException(
                    "cannot listen on " + listen + " for calls over HTTP: " + e.getMessage()
                            + "; free the port or set another http.listen",
                    e);
        }
        LOG.info("serving calls over HTTP on {}", address().orElseThrow());
    }

    /** The same files and the same requirements as those of the API. */
    private static WebServer.Tls files(Tls tls) {
        return new WebServer.Tls(tls.certificate(), tls.key(), tls.clientAuthorities(), tls.isCertificateNeeded());
    }

    /** Returns the address it listens on; empty while it does not listen. */
    public synchronized Optional<InetSocketAddress> address() {
        return server.map(WebServer::address);
    }

    @Override
    public synchronized void beginStop() {
        server.ifPresent(WebServer::stopAccepting);
    }

    @Override
    public synchronized void close() {
        server.ifPresent(WebServer::close);
        server = Optional.empty();
    }
}
