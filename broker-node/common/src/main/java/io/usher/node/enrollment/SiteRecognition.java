package io.usher.node.enrollment;

import com.google.protobuf.ByteString;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.tls.ValidityPeriod;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Recognizes the brokers of a site by the fingerprint of its CA, whose certificate they include in their chain. Their
 * names are not compared: only brokers have such certificates, and a token may name them as they are reached through a
 * router.
 */
final class SiteRecognition extends X509ExtendedTrustManager {
    static final String OTHER_SITE = "the broker does not belong to the site of the join token";

    private final ByteString authoritySha256;

    SiteRecognition(ByteString authoritySha256) {
        this.authoritySha256 = authoritySha256;
    }

    private AdvancedTlsX509TrustManager trustFor(X509Certificate... chain) throws CertificateException {
        X509Certificate authority = Arrays.stream(chain)
                .filter(shown ->
                        ByteString.copyFrom(SiteAuthority.fingerprint(shown)).equals(authoritySha256))
                .findFirst()
                .orElseThrow(() -> new CertificateException(
                        OTHER_SITE + ", or its certificate chain lacks the site's CA certificate"));
        ValidityPeriod.check(chain, Instant.now());
        AdvancedTlsX509TrustManager trust = AdvancedTlsX509TrustManager.newBuilder()
                .setVerification(Verification.CERTIFICATE_ONLY_VERIFICATION)
                .build();
        try {
            trust.updateTrustCredentials(new X509Certificate[] {authority});
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateException("cannot use the certificate of the site's CA", e);
        }
        return trust;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trustFor(chain).checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        trustFor(chain).checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        trustFor(chain).checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw clientOnly();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw clientOnly();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw clientOnly();
    }

    private static CertificateException clientOnly() {
        return new CertificateException("the enrollment client does not accept connections");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
