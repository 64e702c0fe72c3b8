package io.usher.node.pki;

import com.google.common.hash.Hashing;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * What the certificate of a program's credential says.
 *
 * @param credential its id
 * @param keySha256 SHA-256 of the public key in DER, in hexadecimal
 */
public record ProgramCertificate(String credential, String keySha256) {

    /** The only unit of such a certificate. A user in a group of this name also has the unit of users. */
    static final List<String> UNITS = List.of("usher-credentials");

    private static final String PREFIX = "CN=";
    private static final String SUFFIX = ",OU=" + UNITS.get(0);

    /** Returns the subject for a credential. */
    public static Holder holder(String credential) {
        return new Holder(credential, UNITS, List.of());
    }

    /** Empty for any other certificate. Cheap enough for every call, since the JDK caches the subject's text. */
    public static Optional<ProgramCertificate> of(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        int end = subject.length() - SUFFIX.length();
        if (!subject.endsWith(SUFFIX) || !subject.startsWith(PREFIX) || subject.indexOf(',') != end) {
            return Optional.empty();
        }
        byte[] key = certificate.getPublicKey().getEncoded();
        return Optional.of(new ProgramCertificate(
                subject.substring(PREFIX.length(), end),
                Hashing.sha256().hashBytes(key).toString()));
    }
}
