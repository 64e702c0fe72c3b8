package io.usher.node.tls;

import io.usher.node.pki.PemContents;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * An administrator's certificate that has passed the checks that browsers make, except for the name.
 *
 * @param privateAuthority the CA that browsers must be told to trust; empty if this machine's trust store has it
 */
public record SuppliedCertificate(ServerCertificate certificate, Optional<String> privateAuthority) {

    private static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";

    /**
     * Reads and checks the files. Certificates may be in any order, and those outside the chain are left out.
     *
     * @param certificates files with the certificate and its issuers
     * @throws GeneralSecurityException if browsers would refuse it; says why, and what to do
     */
    public static SuppliedCertificate read(List<Path> certificates, Path key, Instant now)
            throws IOException, GeneralSecurityException {
        // Each file is read once, since it may be a pipe.
        byte[] first = bytes(certificates.get(0));
        TlsIdentity identity =
                TlsIdentity.of(certificates.get(0), first, key, key.equals(certificates.get(0)) ? first : bytes(key));
        List<X509Certificate> found = new ArrayList<>(identity.chain());
        for (Path file : certificates.subList(1, certificates.size())) {
            found.addAll(PemContents.of(file, bytes(file)).certificates());
        }
        // A renewed certificate may have been appended to the old one, for the same key.
        found.sort(Comparator.comparing((X509Certificate each) -> !isCurrent(each, now))
                .thenComparing(X509Certificate::getNotAfter, Comparator.reverseOrder()));
        PublicKey own = identity.chain().get(0).getPublicKey();
        X509Certificate leaf = found.stream()
                .filter(each -> each.getPublicKey().equals(own))
                .findFirst()
                .orElseThrow();
        return checked(leaf, found, identity.key(), now);
    }

    private static SuppliedCertificate checked(
            X509Certificate leaf, List<X509Certificate> found, PrivateKey key, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> roots = systemRoots();
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        X509Certificate last = leaf;
        while (issuer(last, roots.stream()).isEmpty() && !isSignedBy(last, last)) {
            Optional<X509Certificate> next = issuer(last, found.stream().filter(each -> !chain.contains(each)));
            if (next.isEmpty()) {
                break;
            }
            last = next.get();
            chain.add(last);
        }
        ServerCertificate certificate = ServerCertificate.of(chain, key);
        requireForServers(certificate);
        for (X509Certificate each : chain) {
            requireCurrent(each, now);
        }
        boolean isPublic = issuer(last, roots.stream()).isPresent();
        String authority = last.getIssuerX500Principal().getName();
        if (!isPublic && chain.size() == 1 && !isSignedBy(leaf, leaf)) {
            throw new GeneralSecurityException("the chain is incomplete: the certificate of the issuer '" + authority
                    + "' is missing; give the full chain, or add the issuer's file with --chain");
        }
        return new SuppliedCertificate(certificate, isPublic ? Optional.empty() : Optional.of(authority));
    }

    private static byte[] bytes(Path file) throws IOException, GeneralSecurityException {
        if (Files.isDirectory(file)) {
            throw new GeneralSecurityException(file + " is a directory; name the file in it");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(ServerCertificate.MAX_FILE_BYTES + 1);
            if (bytes.length > ServerCertificate.MAX_FILE_BYTES) {
                throw new GeneralSecurityException(file + " is larger than 1 MiB, so it is no certificate or key");
            }
            return bytes;
        }
    }

    private static void requireForServers(ServerCertificate certificate) throws GeneralSecurityException {
        X509Certificate leaf = certificate.chain().get(0);
        List<String> usages = leaf.getExtendedKeyUsage();
        if (usages != null && !usages.contains(SERVER_AUTHENTICATION)) {
            throw new GeneralSecurityException(
                    "the certificate is not for TLS servers; request one with the extended key usage serverAuth");
        }
        if (certificate.names().isEmpty()) {
            throw new GeneralSecurityException("the certificate has no subject alternative name, and browsers ignore"
                    + " the common name; request one with the portal's name as a DNS name");
        }
        Optional<String> problem = BrowserKeys.problem(leaf.getPublicKey());
        if (problem.isPresent()) {
            throw new GeneralSecurityException(problem.get());
        }
    }

    private static void requireCurrent(X509Certificate certificate, Instant now) throws GeneralSecurityException {
        String which =
                "the certificate '" + certificate.getSubjectX500Principal().getName() + "'";
        if (certificate.getNotBefore().toInstant().isAfter(now)) {
            throw new GeneralSecurityException(which + " is not valid before "
                    + certificate.getNotBefore().toInstant() + "; install it then, or correct this machine's clock");
        }
        if (!isCurrent(certificate, now)) {
            throw new GeneralSecurityException(
                    which + " expired at " + certificate.getNotAfter().toInstant() + "; get a current one from the CA");
        }
    }

    private static boolean isCurrent(X509Certificate certificate, Instant now) {
        return !certificate.getNotBefore().toInstant().isAfter(now)
                && certificate.getNotAfter().toInstant().isAfter(now);
    }

    private static Optional<X509Certificate> issuer(X509Certificate certificate, Stream<X509Certificate> candidates) {
        return candidates
                .filter(candidate -> candidate.getBasicConstraints() >= 0 && isSignedBy(certificate, candidate))
                .findFirst();
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // Another CA of the same name.
            return false;
        }
    }

    private static List<X509Certificate> systemRoots() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }
}
