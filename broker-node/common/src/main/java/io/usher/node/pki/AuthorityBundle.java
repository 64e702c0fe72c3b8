package io.usher.node.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/**
 * A file of trusted CAs. The site's own comes first; during a rotation its successor follows. Other CAs and revocation
 * lists that an administrator has added are kept.
 */
public record AuthorityBundle(Path file, List<X509Certificate> certificates, List<X509CRL> revocationLists) {

    public AuthorityBundle {
        certificates = List.copyOf(certificates);
        revocationLists = List.copyOf(revocationLists);
    }

    /** Reads a file, which must have a certificate. */
    public static AuthorityBundle read(Path file) throws IOException {
        try {
            PemContents contents = PemContents.read(file);
            return new AuthorityBundle(file, contents.certificates(), contents.revocationLists());
        } catch (GeneralSecurityException e) {
            // The message names the file.
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the site's own CAs: one, or more during a rotation. */
    public List<X509Certificate> own() {
        return certificates.stream().filter(this::isOwn).toList();
    }

    private boolean isOwn(X509Certificate authority) {
        return Succession.areRelated(
                certificates.get(0).getSubjectX500Principal(), authority.getSubjectX500Principal());
    }

    /** Returns the CA that a key belongs to. A rotation thus changes the issuer by replacing a single file. */
    Credentials issuer(Path keyFile) throws IOException {
        try {
            PrivateKey key = PemContents.read(keyFile).key();
            PublicKey half = OwnKeys.publicHalf(key);
            return certificates.stream()
                    .filter(authority -> authority.getPublicKey().equals(half))
                    .findFirst()
                    .map(authority -> new Credentials(authority, key))
                    .orElseThrow(GeneralSecurityException::new);
        } catch (GeneralSecurityException e) {
            // The message of the cause could quote the key.
            throw new IOException(file + " and " + keyFile + " are not a certificate and its key in PEM");
        }
    }

    /** Trusts one more CA. */
    void add(X509Certificate authority) throws IOException {
        if (!certificates.contains(authority)) {
            List<X509Certificate> all = new ArrayList<>(certificates);
            all.add(authority);
            write(all);
        }
    }

    /** Of the site's own CAs, trusts only this one. */
    void keepOnly(X509Certificate authority) throws IOException {
        List<X509Certificate> kept = new ArrayList<>(List.of(authority));
        certificates.stream().filter(other -> !isOwn(other)).forEach(kept::add);
        if (!kept.equals(certificates)) {
            write(kept);
        }
    }

    private void write(List<X509Certificate> authorities) throws IOException {
        StringBuilder text = new StringBuilder(PemFiles.text(authorities.toArray(X509Certificate[]::new)));
        for (X509CRL list : revocationLists) {
            if (authorities.stream()
                    .anyMatch(ca -> ca.getSubjectX500Principal().equals(list.getIssuerX500Principal()))) {
                try {
                    text.append(PemFiles.pem("X509 CRL", list.getEncoded()));
                } catch (GeneralSecurityException e) {
                    throw new IOException("a revocation list of " + file + " cannot be encoded", e);
                }
            }
        }
        PemFiles.replace(file, text.toString());
    }
}
