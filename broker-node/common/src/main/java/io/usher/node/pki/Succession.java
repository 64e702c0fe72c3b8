package io.usher.node.pki;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * How the CAs of a site are related across rotations. A successor keeps the common name and gets a unit of its own, so
 * that it differs from its predecessor, and both differ from CAs that an administrator added to the same file.
 */
public final class Succession {

    /** Begins the organizational unit of a successor. */
    static final String UNIT = "rotation ";

    private static final String COMMON_NAME = "CN=";

    private Succession() {}

    /** Whether a rotation made this CA. */
    public static boolean isSuccessor(X509Certificate authority) {
        String name = authority.getSubjectX500Principal().getName();
        return name.startsWith("OU=" + UNIT) && name.contains("," + COMMON_NAME + "Usher ");
    }

    /** Whether a CA has the name of a site's CA for clients, which its successors keep. */
    public static boolean isOfSite(X509Certificate authority, String site) {
        return commonName(authority.getSubjectX500Principal()).equals("Usher site " + site);
    }

    /** Whether two names are those of one CA, or of a CA and one of its successors. */
    public static boolean areRelated(X500Principal one, X500Principal other) {
        return commonName(one).equals(commonName(other));
    }

    /** Whether a certificate is from a predecessor or a successor of a CA, and not from that CA itself. */
    static boolean isFromRelativeOf(X509Certificate authority, X509Certificate certificate) {
        X500Principal name = authority.getSubjectX500Principal();
        return !name.equals(certificate.getIssuerX500Principal())
                && areRelated(name, certificate.getIssuerX500Principal());
    }

    /** Whether the key of a CA signed a certificate. */
    public static boolean isSignedBy(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // Signed with another key, perhaps of another algorithm.
            return false;
        }
    }

    /** Returns SHA-256 of a certificate in hexadecimal, by which the replicated log names a CA. */
    public static String sha256(X509Certificate authority) {
        return HexFormat.of().formatHex(SiteAuthority.fingerprint(authority));
    }

    static String commonName(X500Principal name) {
        String text = name.getName();
        int start = text.indexOf(COMMON_NAME);
        return start < 0 ? text : text.substring(start + COMMON_NAME.length());
    }
}
