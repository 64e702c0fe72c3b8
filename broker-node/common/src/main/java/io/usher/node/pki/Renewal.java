package io.usher.node.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** When certificates of the site's own CA are renewed: in the last third of their lifetime. */
public final class Renewal {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int PARTS = 3;

    /** A certificate that is valid for longer is not from the site's own CA, which does not renew it. */
    private static final Duration LONGEST = Duration.ofDays(100);

    private Renewal() {}

    /**
     * Whether a certificate should be renewed.
     *
     * @param file its own certificate first, PEM
     * @throws IOException when it cannot be read
     */
    public static boolean isDue(Path file, Instant now) throws IOException {
        return isDue(read(file), now);
    }

    private static boolean isDue(X509Certificate certificate, Instant now) {
        return now.isAfter(dueTime(certificate));
    }

    /**
     * Returns after which moment a certificate should be renewed; {@link Instant#MAX} for never.
     *
     * @param file its own certificate first, PEM
     * @throws IOException when it cannot be read
     */
    public static Instant dueTime(Path file) throws IOException {
        return dueTime(read(file));
    }

    private static Instant dueTime(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration whole = Duration.between(certificate.getNotBefore().toInstant(), end);
        return whole.compareTo(LONGEST) < 0 ? end.minus(whole.dividedBy(PARTS)) : Instant.MAX;
    }

    private static X509Certificate read(Path file) throws IOException {
        try {
            return PemContents.read(file).certificates().get(0);
        } catch (GeneralSecurityException e) {
            // The message names the file.
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Renews the certificates of a broker if it is time, if they are not valid yet, if they lack one of its addresses,
     * or if their CA was replaced.
     *
     * @param addresses where it is reached; the certificates keep those that they have beside these
     * @return whether there are new ones
     * @throws IOException when a file cannot be read or written
     */
    public static boolean renewBroker(
            TlsDirectory directory, SiteAuthority authority, List<String> addresses, Instant now) throws IOException {
        X509Certificate forClients = read(directory.apiCertificate());
        X509Certificate forPeers = read(directory.peerCertificate());
        Set<String> known = addresses(forClients);
        boolean isComplete = known.containsAll(addresses) && addresses(forPeers).containsAll(addresses);
        boolean isOutdated = Succession.isFromRelativeOf(authority.certificate(Purpose.SERVER), forClients)
                || Succession.isFromRelativeOf(authority.certificate(Purpose.PEER), forPeers);
        // Issued while the clock was ahead. If the CA is not valid yet either, the clock is behind now.
        boolean isEarly = (isEarly(forClients, now) || isEarly(forPeers, now))
                && !isEarly(authority.certificate(Purpose.SERVER), now);
        if (isComplete && !isOutdated && !isEarly && !isDue(forClients, now) && !isDue(forPeers, now)) {
            return false;
        }
        known.addAll(addresses);
        try {
            String id = Holder.of(forClients).commonName();
            authority.renewOwn(SiteAuthority.holderOfBroker(id, List.copyOf(known)), now);
            return true;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the subject of " + directory.apiCertificate(), e);
        }
    }

    private static boolean isEarly(X509Certificate certificate, Instant now) {
        return now.isBefore(certificate.getNotBefore().toInstant());
    }

    private static Set<String> addresses(X509Certificate certificate) throws IOException {
        Set<String> found = new LinkedHashSet<>();
        try {
            for (List<?> name : Optional.<Collection<List<?>>>ofNullable(certificate.getSubjectAlternativeNames())
                    .orElse(List.of())) {
                if (name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS)) {
                    found.add(String.valueOf(name.get(1)));
                }
            }
            return found;
        } catch (CertificateParsingException e) {
            throw new IOException("cannot read the addresses of a certificate", e);
        }
    }
}
