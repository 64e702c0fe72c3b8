package io.usher.node.tls;

import io.usher.node.pki.PemContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A certificate chain and its private key.
 *
 * @param chain its own certificate first, each followed by that of its issuer, whatever the order in the file
 */
public record TlsIdentity(List<X509Certificate> chain, PrivateKey key) {

    private static final byte[] PROBE = {1, 2, 3, 5, 8, 13, 21, 34};

    public TlsIdentity {
        chain = List.copyOf(chain);
    }

    @Override
    public String toString() {
        return "identity of " + chain.get(0).getSubjectX500Principal();
    }

    /**
     * Reads two files.
     *
     * @throws GeneralSecurityException when they cannot be used together; says why
     */
    public static TlsIdentity read(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return of(certificate, Files.readAllBytes(certificate), key, Files.readAllBytes(key));
    }

    /** Creates the identity from the contents of the files. */
    static TlsIdentity of(Path certificate, byte[] certificates, Path key, byte[] keys)
            throws GeneralSecurityException {
        PemContents shown = PemContents.of(certificate, certificates);
        PemContents secret = PemContents.of(key, keys);
        if (!shown.hasCertificates() && shown.hasKey() && secret.hasCertificates() && !secret.hasKey()) {
            throw new GeneralSecurityException("certificate and key are swapped: the key is in " + certificate
                    + ", and the certificate in " + key);
        }
        List<X509Certificate> found = shown.certificates();
        PrivateKey own = secret.key();
        // Two files are never replaced at the same moment, so that a mismatch may be temporary.
        X509Certificate first = null;
        for (X509Certificate candidate : found) {
            if (first == null && fit(own, candidate.getPublicKey())) {
                first = candidate;
            }
        }
        if (first == null) {
            throw new GeneralSecurityException(
                    "the key in " + key + " does not match the certificate in " + certificate);
        }
        return new TlsIdentity(upwards(first, found), own);
    }

    private static List<X509Certificate> upwards(X509Certificate first, List<X509Certificate> found) {
        List<X509Certificate> left = new ArrayList<>(found);
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(first);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            left.remove(last);
            chain.add(last);
            next = left.stream()
                    .filter(above -> above.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
        }
        chain.addAll(left);
        return chain;
    }

    private static boolean fit(PrivateKey key, PublicKey other) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(other.getAlgorithm())) {
            return false;
        }
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(key);
        signing.update(PROBE);
        byte[] signature = signing.sign();
        Signature checking = Signature.getInstance(algorithm);
        checking.initVerify(other);
        checking.update(PROBE);
        return checking.verify(signature);
    }
}
