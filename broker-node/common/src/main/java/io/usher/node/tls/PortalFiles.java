package io.usher.node.tls;

import java.nio.file.Path;

/**
 * The files of a portal's trusted certificates in a gateway's TLS directory. Key and chain share a file, so that they
 * are replaced in one step.
 */
public record PortalFiles(Path directory) {

    /** What an administrator installed. */
    public Path installed() {
        return directory.resolve("portal-installed.pem");
    }

    /** A copy of the one in the site's configuration, so that it is served before a broker answers. */
    public Path ofSite() {
        return directory.resolve("portal-site.pem");
    }

    /** A copy of the CA certificates for the site's ACME directory. */
    public Path acmeAuthorityOfSite() {
        return directory.resolve("portal-site-acme-ca.crt");
    }

    /** What an ACME CA issued. */
    public Path acme() {
        return directory.resolve("portal-acme.pem");
    }

    /** The CA of the site's shared address, for browsers. */
    public Path sharedAuthority() {
        return directory.resolve("shared-ca.crt");
    }

    public Path acmeAccountKey() {
        return directory.resolve("portal-acme-account.key");
    }

    /** Exists while the latest order has failed. */
    public Path acmeFailure() {
        return directory.resolve("portal-acme-failure.properties");
    }
}
