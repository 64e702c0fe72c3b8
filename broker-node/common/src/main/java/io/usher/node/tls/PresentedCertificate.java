package io.usher.node.tls;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Finds out which certificate a server presents. */
public final class PresentedCertificate {

    private static final int LIMIT_MILLIS = 30_000;

    private PresentedCertificate() {}

    /**
     * Whether a server presents a certificate to clients that ask for a name.
     *
     * @throws IOException if it presents none at all
     */
    public static boolean isAt(InetSocketAddress server, String name, ServerCertificate expected) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) trusting(expected).getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(InetAddresses.isInetAddress(name) ? List.of() : List.of(new SNIHostName(name)));
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(LIMIT_MILLIS);
            socket.connect(server, LIMIT_MILLIS);
            socket.startHandshake();
            return true;
        } catch (SSLHandshakeException e) {
            if (e.getCause() instanceof CertificateException) {
                return false;
            }
            throw e;
        }
    }

    private static SSLContext trusting(ServerCertificate only) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("expected", only.chain().get(0));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
