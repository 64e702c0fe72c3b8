package io.usher.node.command.backup;

import io.usher.node.config.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.LoggerFactory;

/** Finds brokers of a site that still run, by a certificate from its CA. Another server at their address is none. */
final class OldBrokers {

    private static final int TIMEOUT_MILLIS = 5_000;

    private final SSLContext tls;

    /** @param authorities the site's CA in PEM */
    OldBrokers(InputStream authorities) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            // The first is the site's own CA. Others, or revocation lists, may follow.
            Certificate own = CertificateFactory.getInstance("X.509").generateCertificate(authorities);
            trusted.setCertificateEntry("site", own);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the certificate of the site's CA", e);
        }
    }

    Optional<Address> anyRunning(List<Address> brokers) {
        return brokers.parallelStream().filter(this::answers).findAny();
    }

    private boolean answers(Address broker) {
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), TIMEOUT_MILLIS);
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            LoggerFactory.getLogger(OldBrokers.class).debug("no broker of the site answers at {}", broker, e);
            return false;
        }
    }
}
