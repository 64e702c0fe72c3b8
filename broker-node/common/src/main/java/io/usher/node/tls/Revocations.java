package io.usher.node.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Certificates that their CAs have revoked, read from the revocation lists in the file of the CAs. Immutable. */
final class Revocations {

    static final Revocations NONE = new Revocations(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);

    private final List<X509CRL> lists;

    private Revocations(List<X509CRL> lists) {
        this.lists = List.copyOf(lists);
    }

    /**
     * Reads the lists of a file. A list that none of the CAs signed says nothing about their certificates: it is logged
     * and skipped. A list that is overdue for an update is used, since it is better than none.
     *
     * @param file its name, for the log
     * @throws GeneralSecurityException when a list is damaged
     */
    static Revocations of(Path file, List<X509CRL> found, X509Certificate... authorities)
            throws GeneralSecurityException {
        List<X509CRL> lists = new ArrayList<>();
        for (X509CRL list : found) {
            if (isSignedByOneOf(authorities, list)) {
                lists.add(list);
                warnWhenLate(file, list);
            } else {
                LOG.warn(
                        "{} has a certificate revocation list from {} that none of its CAs signed; ignoring it",
                        file,
                        list.getIssuerX500Principal());
            }
        }
        return new Revocations(lists);
    }

    private static boolean isSignedByOneOf(X509Certificate[] authorities, X509CRL list)
            throws GeneralSecurityException {
        for (X509Certificate authority : authorities) {
            if (authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())
                    && isSignedWith(authority, list)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSignedWith(X509Certificate authority, X509CRL list) throws GeneralSecurityException {
        try {
            list.verify(authority.getPublicKey());
            return true;
        } catch (SignatureException | InvalidKeyException e) {
            // Another CA of the same name.
            return false;
        }
    }

    private static void warnWhenLate(Path file, X509CRL list) {
        Optional.ofNullable(list.getNextUpdate())
                .map(date -> date.toInstant())
                .filter(next -> next.isBefore(Instant.now()))
                .ifPresent(next -> LOG.warn(
                        "the certificate revocation list of {} in {} was due for an update at {}; it stays in use",
                        list.getIssuerX500Principal(),
                        file,
                        next));
    }

    /**
     * Refuses a revoked certificate.
     *
     * @param chain the certificate and those above it
     * @throws CertificateException when one of them is revoked
     */
    void check(X509Certificate... chain) throws CertificateException {
        for (X509Certificate certificate : chain) {
            if (holdOneOf(certificate)) {
                throw new CertificateException("the certificate of " + certificate.getSubjectX500Principal()
                        + " with the serial number "
                        + certificate.getSerialNumber().toString(16) + " was revoked");
            }
        }
    }

    boolean isEmpty() {
        return lists.isEmpty();
    }

    /** Whether one of these certificates is revoked. */
    boolean holdOneOf(Certificate... chain) {
        return Arrays.stream(chain)
                .anyMatch(certificate -> lists.stream().anyMatch(list -> list.isRevoked(certificate)));
    }
}
