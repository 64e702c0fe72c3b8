package io.usher.node.gateway.agentless;

import com.google.common.hash.Hashing;
import io.usher.node.config.Address;
import io.usher.node.nla.HostHandshake;
import io.usher.node.tls.TrustSource;
import io.usher.node.wire.HostNames;
import io.usher.proto.v1.HostIdentity;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to RDP servers as far as the TLS handshake, to see their identity. Thread-safe. */
final class IdentityProbe {

    private static final Logger LOG = LoggerFactory.getLogger(IdentityProbe.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private volatile Optional<TrustManager> authorities = Optional.empty();

    /** Sets the CAs that issue certificates to hosts. */
    void trust(Optional<TrustSource> ca) throws IOException {
        this.authorities = ca.isPresent() ? Optional.of(ca.get().load()) : Optional.empty();
    }

    /** Returns what the server presents. Blocks. */
    HostIdentity identity(Address server) throws IOException {
        return connect(server, HostHandshake.anyCertificate());
    }

    /** Returns whether a CA has issued this certificate for the server's name. Blocks. */
    boolean isIssuedByCa(Address server, HostIdentity identity) throws IOException {
        Optional<TrustManager> present = authorities;
        try {
            return present.isPresent()
                    && !identity.getCertificateSha256().isEmpty()
                    && connect(server, present.get()).equals(identity);
        } catch (SSLException e) {
            LOG.info("agentless-hosts.ca does not prove the certificate of {}: {}", server, e.getMessage());
            return false;
        }
    }

    private static HostIdentity connect(Address server, TrustManager trust) throws IOException {
        try (Socket socket = HostNames.connect(server.host(), server.port(), TIMEOUT, Socket::new)) {
            // A read timeout would let a server that sends single bytes keep the thread.
            CompletableFuture.delayedExecutor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> close(socket));
            HostHandshake.Security security = HostHandshake.negotiate(socket);
            if (security == HostHandshake.Security.WITHOUT_TLS) {
                return HostIdentity.getDefaultInstance();
            }
            try (SSLSocket tls = HostHandshake.startTls(socket, server.host(), trust)) {
                byte[] certificate = tls.getSession().getPeerCertificates()[0].getEncoded();
                return HostIdentity.newBuilder()
                        .setCertificateSha256(
                                Hashing.sha256().hashBytes(certificate).toString())
                        .setNla(security == HostHandshake.Security.NLA)
                        .build();
            }
        } catch (HostHandshake.OldTlsException e) {
            return HostIdentity.getDefaultInstance();
        } catch (CertificateEncodingException e) {
            throw new IOException("cannot read the certificate of " + server, e);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("could not close the connection of a probe", e);
        }
    }
}
