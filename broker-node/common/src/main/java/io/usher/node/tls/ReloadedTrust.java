package io.usher.node.tls;

import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.usher.node.pki.Succession;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts certificates of the CAs that were loaded last, except revoked ones. Names of servers are compared with their
 * certificates. Thread-safe.
 *
 * <p>It is consulted when a connection is made. The owner of an open connection has to call {@link #isRevoked} as well.
 */
public final class ReloadedTrust extends X509ExtendedTrustManager implements ConnectionWatch {

    static {
        // Clients of TLS 1.2 would be promised a session ticket for resumption, and insist on it; see
        // checkClientTrusted.
        System.setProperty("jdk.tls.server.enableSessionTicketExtension", "false");
    }

    /**
     * All change at once, so that no certificate is checked against one old and one new value.
     *
     * @param recheck for open connections, in a site that has rotated its own CA; other CAs that are removed from the
     *     file go on counting for them
     */
    private record Present(
            X509ExtendedTrustManager authorities, Revocations revocations, Optional<ChainCheck> recheck) {}

    private final AtomicInteger generation = new AtomicInteger();

    private volatile Present present;

    /** Trusts no certificate yet. */
    ReloadedTrust() throws CertificateException {
        present = new Present(nobody(), Revocations.NONE, Optional.empty());
    }

    private static AdvancedTlsX509TrustManager nobody() throws CertificateException {
        return AdvancedTlsX509TrustManager.newBuilder()
                .setVerification(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION)
                .build();
    }

    /** Replaces the CAs; when it throws, nothing has changed. */
    void take(X509Certificate[] authorities, Revocations revocations) throws IOException, GeneralSecurityException {
        AdvancedTlsX509TrustManager next = nobody();
        next.updateTrustCredentials(authorities);
        Set<X509Certificate> trusted = Set.copyOf(Arrays.asList(authorities));
        boolean isChanged = !trusted.equals(Set.copyOf(Arrays.asList(getAcceptedIssuers())));
        boolean hasRotated = trusted.stream().anyMatch(Succession::isSuccessor);
        present = new Present(next, revocations, hasRotated ? Optional.of(new ChainCheck(trusted)) : Optional.empty());
        if (isChanged) {
            noteChangeOfAuthority();
        }
    }

    /** The trusted CAs have changed, or the CA of the certificate that is shown with them. */
    void noteChangeOfAuthority() {
        if (present.recheck().isPresent()) {
            generation.incrementAndGet();
        }
    }

    @Override
    public int generation() {
        return generation.get();
    }

    @Override
    public boolean isRevoked(SSLSession session) {
        Present now = present;
        if (now.revocations().isEmpty() && now.recheck().isEmpty()) {
            return false;
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return now.revocations().holdOneOf(chain)
                    || (now.recheck().isPresent() && !now.recheck().get().accepts(chain));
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
        ValidityPeriod.check(chain, Instant.now());
        now.authorities().checkServerTrusted(chain, authType);
        now.revocations().check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        Present now = present;
        ValidityPeriod.check(chain, Instant.now());
        now.authorities().checkServerTrusted(chain, authType, socket);
        now.revocations().check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        Present now = present;
        ValidityPeriod.check(chain, Instant.now());
        now.authorities().checkServerTrusted(chain, authType, engine);
        now.revocations().check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return present.authorities().getAcceptedIssuers();
    }
}
