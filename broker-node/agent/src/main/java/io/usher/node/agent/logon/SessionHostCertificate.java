package io.usher.node.agent.logon;

import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.nla.HostHandshake;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a session host shows, learned by connecting to it as a client would. It is remembered for a
 * while, since xrdp forks for each connection. Thread-safe.
 */
public final class SessionHostCertificate implements ServerCertificate {

    static final Duration REMEMBERED = Duration.ofSeconds(45);

    private static final Logger LOG = LoggerFactory.getLogger(SessionHostCertificate.class);
    /** Shorter than the broker's timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final String host;
    private final int port;
    private final ServerVerifier verifier;
    private final BootClock clock;
    private CompletableFuture<byte[]> latest = CompletableFuture.failedFuture(new IllegalStateException("not asked"));
    private Duration askedAt = Duration.ZERO;

    /** The session host answers, and will not speak TLS. */
    static final class NoTlsException extends IOException {
        private static final long serialVersionUID = 1L;

        NoTlsException(String message) {
            super(message);
        }
    }

    public SessionHostCertificate(String host, int port, BootClock clock) {
        this(host, port, clock, ServerVerifier.NONE);
    }

    public SessionHostCertificate(String host, int port, BootClock clock, ServerVerifier verifier) {
        this.verifier = verifier;
        this.host = host;
        this.port = port;
        this.clock = clock;
    }

    @Override
    public String host() {
        return host;
    }

    /** Callers at the same time share one connection, and its thread. */
    @Override
    public synchronized CompletableFuture<byte[]> sha256() {
        Duration now = clock.sinceBoot();
        if (latest.isCompletedExceptionally() || now.minus(askedAt).compareTo(REMEMBERED) > 0) {
            CompletableFuture<byte[]> next = new CompletableFuture<>();
            DaemonThreads.start("session-host-certificate", () -> learn(next));
            latest = next.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            askedAt = now;
        }
        return latest;
    }

    private void learn(CompletableFuture<byte[]> result) {
        try {
            Socket socket = HostNames.connect(host, port, TIMEOUT, Socket::new);
            // Also ends the wait for a session host that hangs.
            var _ = result.whenComplete((found, failure) -> close(socket));
            verifier.verify(socket);
            if (HostHandshake.negotiate(socket) == HostHandshake.Security.WITHOUT_TLS) {
                throw new NoTlsException(
                        "its session host does not use TLS; xrdp needs security_layer=tls, and must be able to read"
                                + " its key");
            }
            byte[] shown;
            try (SSLSocket tls = HostHandshake.startTls(socket, host)) {
                shown = tls.getSession().getPeerCertificates()[0].getEncoded();
            }
            result.complete(MessageDigest.getInstance("SHA-256").digest(shown));
        } catch (IOException | GeneralSecurityException e) {
            result.completeExceptionally(e);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("the connection to the session host did not close", e);
        }
    }
}
