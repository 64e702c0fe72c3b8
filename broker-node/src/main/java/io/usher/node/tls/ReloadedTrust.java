package io.usher.node.tls;

import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts certificates of the authorities that were loaded last, except revoked ones. Names of servers are compared with
 * their certificates. Thread-safe.
 *
 * <p>It is consulted when a connection is made. The owner of an open connection has to call {@link #isRevoked} as well.
 */
public final class ReloadedTrust extends X509ExtendedTrustManager {

    static {
        // Clients of TLS 1.2 would be promised a session ticket for resumption, and insist on it; see
        // checkClientTrusted.
        System.setProperty("jdk.tls.server.enableSessionTicketExtension", "false");
    }

    /** Both change at once, so that no certificate is checked against one old and one new value. */
    private record Present(X509ExtendedTrustManager authorities, Revocations revocations) {}

    private volatile Present present;

    /** Trusts no certificate yet. */
    ReloadedTrust() throws CertificateException {
        present = new Present(nobody(), Revocations.NONE);
    }

    private static AdvancedTlsX509TrustManager nobody() throws CertificateException {
        return AdvancedTlsX509TrustManager.newBuilder()
                .setVerification(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION)
                .build();
    }

    /** Replaces the authorities; when it throws, nothing has changed. */
    void take(X509Certificate[] authorities, Revocations revocations) throws IOException, GeneralSecurityException {
        AdvancedTlsX509TrustManager next = nobody();
        next.updateTrustCredentials(authorities);
        present = new Present(next, revocations);
    }

    /**
     * Whether the other side of a connection showed a certificate that has been revoked since. Cheap enough to be
     * called for every message.
     *
     * @param session of a connection that was made
     */
    public boolean isRevoked(SSLSession session) {
        Revocations now = present.revocations();
        try {
            return !now.isEmpty() && now.holdOneOf(session.getPeerCertificates());
        } catch (SSLPeerUnverifiedException e) {
            // The peer showed no certificate.
            return false;
        }
    }

    /** Whether a certificate is on a list of revoked ones. */
    public boolean isRevoked(X509Certificate certificate) {
        return present.revocations().holdOneOf(certificate);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        Present now = present;
        now.authorities().checkClientTrusted(chain, authType);
        now.revocations().check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        Present now = present;
        now.authorities().checkClientTrusted(chain, authType, socket);
        now.revocations().check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        Present now = present;
        now.authorities().checkClientTrusted(chain, authType, engine);
        now.revocations().check(chain);
        // Prevents resumption of this session on another connection: no certificate is requested there, and a client
        // that has a new one could not show it.
        engine.getHandshakeSession().invalidate();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        Present now = present;
        now.authorities().checkServerTrusted(chain, authType);
        now.revocations().check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        Present now = present;
        now.authorities().checkServerTrusted(chain, authType, socket);
        now.revocations().check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        Present now = present;
        now.authorities().checkServerTrusted(chain, authType, engine);
        now.revocations().check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return present.authorities().getAcceptedIssuers();
    }
}
