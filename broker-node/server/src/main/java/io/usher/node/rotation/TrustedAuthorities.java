package io.usher.node.rotation;

import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What the directory of a broker says at one moment.
 *
 * @param issuerSha256 the CA that issues their certificates; empty while the broker has no keys
 */
public record TrustedAuthorities(
        List<X509Certificate> forClients, List<X509Certificate> forBrokers, String issuerSha256) {

    public static TrustedAuthorities in(TlsDirectory directory) {
        try {
            // Read first: the CAs that are read later then include it.
            String issuer = SiteAuthority.in(directory)
                    .map(authority -> Succession.sha256(authority.certificate(Purpose.CLIENT)))
                    .orElse("");
            return new TrustedAuthorities(
                    AuthorityBundle.read(directory.authority()).own(),
                    AuthorityBundle.read(directory.brokersAuthority()).own(),
                    issuer);
        } catch (IOException e) {
            throw new UncheckedIOException("the site's CA cannot be read", e);
        }
    }

    /** Reads the file of the CAs that clients have to trust. */
    public static String text(TlsDirectory directory) {
        try {
            return Files.readString(directory.authority(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("the site's CA cannot be read", e);
        }
    }

    /** Whether a verified certificate names one of the site's own CAs as its issuer. */
    public boolean haveIssued(X509Certificate certificate) {
        return Succession.areRelated(forClients.get(0).getSubjectX500Principal(), certificate.getIssuerX500Principal());
    }
}
