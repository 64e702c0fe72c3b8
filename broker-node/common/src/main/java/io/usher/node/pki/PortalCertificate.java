package io.usher.node.pki;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;

/**
 * The certificate that a portal presents to browsers unless it is given another one. Its CA is the gateway's own:
 * agents and the command line would take any server with a certificate of the site's CA for a broker. That CA can vouch
 * for the portal's names alone, so its key does not let a gateway pose as other web sites.
 *
 * <p>A name constraint permits all subdomains, so a CA for the name {@code dev} could vouch for every site of that
 * top-level domain. Names without a dot are therefore left out.
 */
public final class PortalCertificate {
    private static final Duration OF_AUTHORITY = Duration.ofDays(3_650);

    /** Browsers refuse much longer ones, and forget a person's exception at each renewal. */
    private static final Duration VALIDITY = Duration.ofDays(397);

    private static final Duration RENEWED_BEFORE = Duration.ofDays(30);

    private final TlsDirectory directory;
    private final List<String> names;

    /** @param names host names and IP addresses; at least one */
    public PortalCertificate(TlsDirectory directory, List<String> names) {
        this.directory = directory;
        this.names = names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Makes the files that are missing, are for other names, or expire within a month. The portal's key stays the same.
     *
     * @return whether there is a new certificate
     * @throws IOException when a file cannot be read or written
     */
    public boolean renewIfDue(Instant now) throws IOException {
        KeyPair signing = OwnKeys.in(directory.portalAuthorityKey());
        KeyPair own = OwnKeys.in(directory.portalKey());
        Optional<X509Certificate> present = lasting(directory.portalAuthority(), signing, now);
        // A CA on disk may permit all names. Browsers trust it, so only an administrator replaces it.
        List<String> certified = present.isPresent() && has(present.get(), constraints(names)) ? names : safeNames();
        Extension constraints = constraints(certified);
        Optional<X509Certificate> kept = present.filter(old -> has(old, constraints));
        X509Certificate authority = kept.isPresent() ? kept.get() : newAuthority(signing, constraints, now);
        if (lasting(directory.portalCertificate(), own, now)
                .filter(old -> isIssuedBy(old, authority))
                .isPresent()) {
            return false;
        }
        Holder portal = new Holder("Usher portal", List.of(), certified);
        X509Certificate issued = Authority.of(new Credentials(authority, signing.getPrivate()))
                .certify(own.getPublic(), portal, Purpose.SERVER, now, VALIDITY);
        PemFiles.replace(directory.portalCertificate(), PemFiles.text(issued, authority));
        return true;
    }

    /** Whether a host name has no dot, so that no CA of a portal may vouch for it. */
    public static boolean isSingleLabel(String name) {
        return !name.matches(".+\\..+|localhost") && !InetAddresses.isInetAddress(name);
    }

    /** Returns the names without a dot. */
    public List<String> singleLabels() {
        return names.stream().filter(PortalCertificate::isSingleLabel).toList();
    }

    /**
     * Whether the CA in use was stored without name constraints, and so permits {@link #singleLabels()}.
     *
     * @throws IOException when it cannot be read
     */
    public boolean permitsSingleLabels() throws IOException {
        return !singleLabels().isEmpty()
                && has(PemFiles.readCertificates(directory.portalAuthority()).get(0), constraints(names));
    }

    /** Never empty: browsers let users accept a certificate for another name, but not always one for none. */
    private List<String> safeNames() {
        List<String> safe =
                names.stream().filter(name -> !singleLabels().contains(name)).toList();
        return safe.isEmpty() ? List.of("portal.invalid") : safe;
    }

    private static Optional<X509Certificate> lasting(Path file, KeyPair keys, Instant now) throws IOException {
        return Files.exists(file)
                ? Optional.of(PemFiles.readCertificates(file).get(0))
                        .filter(old -> old.getPublicKey().equals(keys.getPublic()))
                        .filter(old -> old.getNotAfter().toInstant().isAfter(now.plus(RENEWED_BEFORE)))
                : Optional.empty();
    }

    private static boolean has(X509Certificate certificate, Extension extension) {
        byte[] value = certificate.getExtensionValue(extension.getExtnId().getId());
        return value != null && ASN1OctetString.getInstance(value).equals(extension.getExtnValue());
    }

    /** No two CAs of portals have the same name. */
    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
        return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    }

    private X509Certificate newAuthority(KeyPair keys, Extension constraints, Instant now) throws IOException {
        Extension forServers = Extension.create(Extension.extendedKeyUsage, false, Purpose.SERVER.usage());
        String name = "Usher portal authority " + UUID.randomUUID();
        X509Certificate made = Authority.create(name, keys, now, OF_AUTHORITY, List.of(constraints, forServers))
                .credentials()
                .certificate();
        PemFiles.replace(directory.portalAuthority(), PemFiles.text(made));
        return made;
    }

    /** A name type that the constraints omit would be unrestricted, so both types are always listed. */
    static Extension constraints(List<String> names) throws IOException {
        GeneralSubtree[] permitted = Stream.concat(names.stream(), Stream.of("invalid", "0.0.0.0"))
                .map(PortalCertificate::subtree)
                .toArray(GeneralSubtree[]::new);
        return Extension.create(Extension.nameConstraints, true, new NameConstraints(permitted, null));
    }

    private static GeneralSubtree subtree(String name) {
        if (!InetAddresses.isInetAddress(name)) {
            return new GeneralSubtree(new GeneralName(GeneralName.dNSName, name));
        }
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, name + (name.contains(":") ? "/128" : "/32")));
    }
}
