package io.usher.node.api.access;

import com.google.common.hash.Hashing;
import io.grpc.Context;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleTable;
import io.usher.node.pki.Authority;
import java.io.ByteArrayInputStream;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The verified client certificate of the current call. */
public final class VerifiedCertificate {

    static final Context.Key<@Nullable SSLSession> SESSION = Context.key("tls-session");

    private VerifiedCertificate() {}

    /** Returns the certificate; empty for a caller without TLS or without one. */
    public static Optional<X509Certificate> current() {
        return Optional.ofNullable(SESSION.get()).flatMap(Authorization::certificate);
    }

    /** Returns the certificate and those above it, as a sign-in keeps them. */
    static List<String> encodedChain() {
        SSLSession session = SESSION.get();
        if (session == null || current().isEmpty()) {
            return List.of();
        }
        try {
            List<String> chain = new ArrayList<>();
            for (Certificate certificate : session.getPeerCertificates()) {
                chain.add(Base64.getEncoder().encodeToString(certificate.getEncoded()));
            }
            return List.copyOf(chain);
        } catch (SSLPeerUnverifiedException | CertificateException e) {
            throw new IllegalStateException("cannot encode certificates that the connection has verified", e);
        }
    }

    /** Returns the unit by which only the login with this certificate's key is revoked. */
    public static String unitOfLogin(X509Certificate certificate) {
        return RevokedHolder.unitOfLogin(Hashing.sha256()
                .hashBytes(certificate.getPublicKey().getEncoded())
                .toString());
    }

    /** Whether the site has revoked a certificate with these names: all of its holder, or one login of a person. */
    static boolean isRevoked(X509Certificate certificate, List<String> names, RoleTable table) {
        List<String> all = new ArrayList<>(names);
        if (names.contains(JoinPurpose.USER.unit())) {
            all.add(unitOfLogin(certificate));
        }
        return table.isRevoked(all, new LogTime(Authority.issuedAt(certificate).toEpochMilli()));
    }

    /** Reads one of {@link #encodedChain}. The JDK caches the result. */
    static X509Certificate decode(String encoded) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(encoded)));
        } catch (CertificateException e) {
            throw new IllegalStateException("cannot read a certificate that a broker has verified", e);
        }
    }
}
