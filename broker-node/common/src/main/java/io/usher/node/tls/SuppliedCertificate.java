package io.usher.node.tls;

import io.usher.node.pki.PemContents;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Pkcs12;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * An administrator's certificate that has passed the checks that browsers make, except for the name.
 *
 * @param privateAuthority the CA that browsers must be told to trust; empty if this machine's trust store has it
 * @param omitted the subject of an expired cross-certificate that was left out of the chain
 */
public record SuppliedCertificate(
        ServerCertificate certificate, Optional<String> privateAuthority, Optional<String> omitted) {

    private static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";

    /**
     * Reads and checks the files. Certificates may be in any order, and those outside the chain are left out.
     *
     * @param certificates files with the certificate and its issuers
     * @param password asked for that of a PKCS #12 file
     * @throws GeneralSecurityException if browsers would refuse it; says why, and what to do
     */
    public static SuppliedCertificate read(List<Path> certificates, Path key, Supplier<String> password, Instant now)
            throws IOException, GeneralSecurityException {
        // Each file is read once, since it may be a pipe.
        Path own = certificates.get(0);
        byte[] first = unpacked(own, bytes(own), password);
        byte[] secret = key.equals(own) ? first : unpacked(key, bytes(key), password);
        List<X509Certificate> issuers = new ArrayList<>();
        for (Path file : certificates.subList(1, certificates.size())) {
            issuers.addAll(PemContents.of(file, bytes(file)).certificates());
        }
        return of(TlsIdentity.of(own, first, key, secret), issuers, now);
    }

    /** The same for the contents of files in any order, by name. One of them has the key. */
    public static SuppliedCertificate of(Map<Path, byte[]> files, Supplier<String> password, Instant now)
            throws IOException, GeneralSecurityException {
        Map<Path, byte[]> keys = new TreeMap<>();
        Map<String, String> certificates = new TreeMap<>();
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            byte[] bytes = unpacked(file.getKey(), file.getValue(), password);
            PemContents contents = PemContents.of(file.getKey(), bytes);
            if (contents.hasKey()) {
                keys.put(file.getKey(), bytes);
            }
            if (contents.hasCertificates() || !contents.hasKey()) {
                X509Certificate[] found = contents.certificates().toArray(X509Certificate[]::new);
                certificates.put(file.getKey().toString(), PemFiles.text(found));
            }
        }
        if (keys.size() != 1 || certificates.isEmpty()) {
            throw new GeneralSecurityException("expected a certificate and one private key, found "
                    + (keys.size() == 1 ? "only a key" : keys.size() + " keys"));
        }
        Map.Entry<Path, byte[]> key = keys.entrySet().iterator().next();
        Path names = Path.of(String.join(", ", certificates.keySet()));
        byte[] all = String.join("", certificates.values()).getBytes(StandardCharsets.US_ASCII);
        return of(TlsIdentity.of(names, all, key.getKey(), key.getValue()), List.of(), now);
    }

    private static SuppliedCertificate of(TlsIdentity identity, List<X509Certificate> issuers, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>(identity.chain());
        found.addAll(issuers);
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

    private static byte[] unpacked(Path name, byte[] file, Supplier<String> password) throws GeneralSecurityException {
        return Pkcs12.isOne(file) ? Pkcs12.toPem(name, file, password).getBytes(StandardCharsets.US_ASCII) : file;
    }

    private static SuppliedCertificate checked(
            X509Certificate leaf, List<X509Certificate> found, PrivateKey key, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> roots = systemRoots();
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        X509Certificate last = leaf;
        Optional<String> omitted = Optional.empty();
        while (issuer(last, roots.stream()).isEmpty() && !isSignedBy(last, last)) {
            Optional<X509Certificate> next = issuer(last, found.stream().filter(each -> !chain.contains(each)));
            if (next.isEmpty()) {
                break;
            }
            // Browsers that trust a root ignore its certificate from an older root, which CAs still bundle.
            if (chain.size() > 1 && !isCurrent(next.get(), now) && !isSignedBy(next.get(), next.get())) {
                omitted = Optional.of(next.get().getSubjectX500Principal().getName());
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
                    + "' is missing; give the full chain, or add the issuer's file (--chain)");
        }
        return new SuppliedCertificate(certificate, isPublic ? Optional.empty() : Optional.of(authority), omitted);
    }

    /** What the administrator should know, in sentences. */
    public List<String> notes() {
        return Stream.of(
                        omitted.map(name -> "The certificate of '" + name + "' is not valid now, and was left out. That"
                                + " is harmless if it is a cross-certificate of a root CA."),
                        privateAuthority.map(name -> "Browsers must trust the CA '" + name + "'."))
                .flatMap(Optional::stream)
                .toList();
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
