package io.usher.node.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * Certificate requests (PKCS #10). They carry a public key and prove that the sender has the private one; names in them
 * do not count.
 */
public final class CertificateRequest {

    /** More than the largest usual key takes. */
    private static final int MAX_BYTES = 8 << 10;

    private static final int MIN_EC_BITS = 256;
    private static final int MIN_RSA_BITS = 2048;
    private static final int MAX_RSA_BITS = 8192;

    private CertificateRequest() {}

    /** Creates a request for a key of {@link Authority#newKeys()}. */
    public static byte[] of(KeyPair keys) {
        try {
            return new JcaPKCS10CertificationRequestBuilder(new X500Name("CN=newcomer"), keys.getPublic())
                    .build(new JcaContentSignerBuilder(Authority.SIGNATURE).build(keys.getPrivate()))
                    .getEncoded();
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException("a key of this class can sign", e);
        }
    }

    /**
     * Returns the public key of a request.
     *
     * @throws GeneralSecurityException when it is malformed, its signature is wrong, or its key is weak
     */
    public static PublicKey key(byte... request) throws GeneralSecurityException {
        if (request.length > MAX_BYTES) {
            throw new GeneralSecurityException("expected at most " + MAX_BYTES + " bytes, found " + request.length);
        }
        try {
            JcaPKCS10CertificationRequest parsed = new JcaPKCS10CertificationRequest(request);
            PublicKey key = parsed.getPublicKey();
            requireStrong(key);
            if (!parsed.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new GeneralSecurityException("its signature was not made with its key");
            }
            return key;
        } catch (IOException | PKCSException | OperatorCreationException | RuntimeException e) {
            throw new GeneralSecurityException("expected a PKCS #10 request in DER", e);
        }
    }

    private static void requireStrong(PublicKey key) throws GeneralSecurityException {
        if (!isStrong(key)) {
            throw new GeneralSecurityException("expected a key on a curve of at least " + MIN_EC_BITS
                    + " bits, or an RSA key of " + MIN_RSA_BITS + " to " + MAX_RSA_BITS + " bits");
        }
    }

    private static boolean isStrong(PublicKey key) {
        if (key instanceof ECPublicKey curve) {
            return curve.getParams().getOrder().bitLength() >= MIN_EC_BITS;
        }
        if (key instanceof RSAPublicKey rsa) {
            int bits = rsa.getModulus().bitLength();
            return bits >= MIN_RSA_BITS && bits <= MAX_RSA_BITS;
        }
        return false;
    }
}
