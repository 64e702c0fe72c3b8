package io.usher.node.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The steps by which a broker replaces both CAs in its directory. Each step may be repeated, and the directory is
 * usable after every file that it writes. For one thread at a time.
 */
public final class RotationFiles {

    private final TlsDirectory directory;
    private final Fingerprints next;

    /** Names a pair of CAs, each by {@link Succession#sha256}. */
    public record Fingerprints(String authority, String brokersAuthority) {}

    /** @param next the CAs that replace the present ones */
    public RotationFiles(TlsDirectory directory, Fingerprints next) {
        this.directory = directory;
        this.next = next;
    }

    /** Creates successors of the directory's CAs, and keeps them aside until a step uses them. */
    public static Fingerprints create(TlsDirectory directory, Instant now) throws IOException {
        Credentials forClients = successor(directory.authority(), now);
        Credentials forBrokers = successor(directory.brokersAuthority(), now);
        keep(directory, forClients, forBrokers);
        return new Fingerprints(
                Succession.sha256(forClients.certificate()), Succession.sha256(forBrokers.certificate()));
    }

    private static Credentials successor(Path bundle, Instant now) throws IOException {
        return Authority.succeeding(AuthorityBundle.read(bundle).own().get(0), now, SiteAuthority.OWN_VALIDITY)
                .credentials();
    }

    /** Whether a rotation has begun in the directory and is not over. */
    public static boolean isRotating(TlsDirectory directory) {
        return Files.exists(aside(directory.authority()));
    }

    /** One file has a CA and its key, so that they are replaced together. */
    private static Path aside(Path bundle) {
        return bundle.resolveSibling("next-" + bundle.getFileName().toString().replace(".crt", ".key"));
    }

    private static void keep(TlsDirectory directory, Credentials forClients, Credentials forBrokers)
            throws IOException {
        PemFiles.replaceSecret(aside(directory.brokersAuthority()), text(forBrokers));
        PemFiles.replaceSecret(aside(directory.authority()), text(forClients));
    }

    private static String text(Credentials authority) throws IOException {
        return PemFiles.text(authority.certificate()) + PemFiles.text(authority.key());
    }

    /** Whether this broker has the keys of the new CAs. */
    public boolean hasKeys() throws IOException {
        return forClients().isPresent() && forBrokers().isPresent();
    }

    /** Returns the new CAs for another broker; empty while this one does not have them. */
    public Optional<AuthorityCopy> copy() throws IOException {
        Optional<Credentials> forClients = forClients();
        Optional<Credentials> forBrokers = forBrokers();
        if (forClients.isEmpty() || forBrokers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new AuthorityCopy(
                PemFiles.text(forClients.get().certificate()),
                PemFiles.text(forClients.get().key()),
                PemFiles.text(forBrokers.get().certificate()),
                PemFiles.text(forBrokers.get().key())));
    }

    /**
     * Keeps the new CAs that came from another broker.
     *
     * @throws IOException when they are not those that the site has agreed on, or cannot be written
     */
    public void receive(AuthorityCopy copy) throws IOException {
        keep(
                directory,
                received(copy.certificate() + copy.key(), next.authority()),
                received(copy.brokersCertificate() + copy.brokersKey(), next.brokersAuthority()));
    }

    private Credentials received(String text, String sha256) throws IOException {
        return parse(directory.path(), text.getBytes(StandardCharsets.US_ASCII))
                .filter(found -> is(found, sha256))
                .orElseThrow(() -> new IOException("another broker sent a CA that is not the one of this rotation"));
    }

    /** Empty for anything but a certificate with its key. */
    private static Optional<Credentials> parse(Path origin, byte... pem) {
        try {
            PemContents contents = PemContents.of(origin, pem);
            X509Certificate certificate = contents.certificates().get(0);
            PrivateKey key = contents.key();
            return OwnKeys.publicHalf(key).equals(certificate.getPublicKey())
                    ? Optional.of(new Credentials(certificate, key))
                    : Optional.empty();
        } catch (GeneralSecurityException e) {
            // The message could quote the key. A damaged file is replaced like a missing one.
            return Optional.empty();
        }
    }

    private static boolean is(Credentials authority, String sha256) {
        return Succession.sha256(authority.certificate()).equals(sha256);
    }

    private Optional<Credentials> forClients() throws IOException {
        return find(directory.authority(), directory.authorityKey(), next.authority());
    }

    private Optional<Credentials> forBrokers() throws IOException {
        return find(directory.brokersAuthority(), directory.brokersAuthorityKey(), next.brokersAuthority());
    }

    /** A new CA is aside, or in use already. */
    private static Optional<Credentials> find(Path bundle, Path key, String sha256) throws IOException {
        Path aside = aside(bundle);
        Optional<Credentials> kept = Files.exists(aside)
                ? parse(aside, Files.readAllBytes(aside)).filter(found -> is(found, sha256))
                : Optional.empty();
        return kept.isPresent() || !Files.exists(key)
                ? kept
                : Optional.of(AuthorityBundle.read(bundle).issuer(key)).filter(found -> is(found, sha256));
    }

    private static Credentials required(Optional<Credentials> found) throws IOException {
        return found.orElseThrow(() -> new IOException("the keys of the new CAs have not arrived"));
    }

    /** Trusts the new CAs beside the old ones. */
    public void trustBoth() throws IOException {
        AuthorityBundle.read(directory.authority()).add(required(forClients()).certificate());
        AuthorityBundle.read(directory.brokersAuthority())
                .add(required(forBrokers()).certificate());
    }

    /** Shows other brokers a certificate of the new CA. */
    public void showToBrokers(Instant now) throws IOException {
        use(directory.brokersAuthorityKey(), required(forBrokers()));
        renew(now);
    }

    /** Refuses the old CA for brokers, and issues the certificates of clients from the new CA. */
    public void issueToClients() throws IOException {
        AuthorityBundle.read(directory.brokersAuthority())
                .keepOnly(required(forBrokers()).certificate());
        if (isRotating(directory)) {
            use(directory.issuingKey(), required(forClients()));
        }
    }

    /** Shows clients a certificate of the new CA. */
    public void showToClients(Instant now) throws IOException {
        use(directory.authorityKey(), required(forClients()));
        renew(now);
    }

    /** Refuses the old CA for clients, and deletes what only the rotation needed. */
    public void dropOld() throws IOException {
        AuthorityBundle.read(directory.authority())
                .keepOnly(required(forClients()).certificate());
        Files.deleteIfExists(directory.issuingKey());
        Files.deleteIfExists(aside(directory.brokersAuthority()));
        Files.deleteIfExists(aside(directory.authority()));
    }

    private static void use(Path keyFile, Credentials authority) throws IOException {
        String text = PemFiles.text(authority.key());
        if (!Files.exists(keyFile)
                || !Files.readString(keyFile, StandardCharsets.ISO_8859_1).equals(text)) {
            PemFiles.replaceSecret(keyFile, text);
        }
    }

    private void renew(Instant now) throws IOException {
        SiteAuthority authority = SiteAuthority.in(directory)
                .orElseThrow(() -> new IOException("the keys of the site's CA are not in " + directory.path()));
        Renewal.renewBroker(directory, authority, List.of(), now);
    }
}
