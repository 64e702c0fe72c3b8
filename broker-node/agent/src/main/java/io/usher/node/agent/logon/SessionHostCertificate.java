package io.usher.node.agent.logon;

import io.usher.node.process.BootClock;
import io.usher.node.wire.HostNames;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a session host shows, learned by connecting to it as a client would. It is remembered for a
 * while, since xrdp forks for each connection. Thread-safe.
 */
public final class SessionHostCertificate {

    static final Duration REMEMBERED = Duration.ofSeconds(45);

    private static final Logger LOG = LoggerFactory.getLogger(SessionHostCertificate.class);
    /** Shorter than the broker's timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** An X.224 connection request that offers TLS, with or without a logon before the desktop. */
    private static final byte[] REQUEST = {3, 0, 0, 19, 14, (byte) 0xE0, 0, 0, 0, 0, 0, 1, 0, 8, 0, 3, 0, 0, 0};

    private static final int TPKT_HEADER = 4;
    /** Offsets in the connection confirm, after the TPKT header. */
    private static final int TYPE = 7;

    private static final int PROTOCOL = 11;
    private static final int ACCEPTED = 2;

    private final String host;
    private final int port;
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
        this.host = host;
        this.port = port;
        this.clock = clock;
    }

    /** Returns the SHA-256 of the certificate. Callers at the same time share one connection, and its thread. */
    synchronized CompletableFuture<byte[]> sha256() {
        Duration now = clock.sinceBoot();
        if (latest.isCompletedExceptionally() || now.minus(askedAt).compareTo(REMEMBERED) > 0) {
            CompletableFuture<byte[]> next = new CompletableFuture<>();
            LogonAnswers.daemon(() -> learn(next), "session-host-certificate").start();
            latest = next.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            askedAt = now;
        }
        return latest;
    }

    private void learn(CompletableFuture<byte[]> result) {
        try {
            Socket socket = HostNames.connect(host, port, TIMEOUT, Socket::new);
            // Also ends the wait for a session host that hangs.
            var unused = result.whenComplete((found, failure) -> close(socket));
            negotiate(socket);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyCertificate()}, null);
            byte[] shown;
            try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, host, port, true)) {
                tls.startHandshake();
                shown = tls.getSession().getPeerCertificates()[0].getEncoded();
            }
            result.complete(MessageDigest.getInstance("SHA-256").digest(shown));
        } catch (IOException | GeneralSecurityException e) {
            result.completeExceptionally(e);
        }
    }

    private static void negotiate(Socket socket) throws IOException {
        socket.getOutputStream().write(REQUEST);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt() & 0xFFFF;
        byte[] confirm = new byte[Math.max(0, length - TPKT_HEADER)];
        in.readFully(confirm);
        if (confirm.length <= PROTOCOL || confirm[TYPE] != ACCEPTED || confirm[PROTOCOL] == 0) {
            throw new NoTlsException(
                    "its session host does not use TLS; xrdp needs security_layer=tls, and must be able to read its"
                            + " key");
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("the connection to the session host did not close", e);
        }
    }

    /** The connection only learns the certificate, and carries no data. */
    private static final class AnyCertificate implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
