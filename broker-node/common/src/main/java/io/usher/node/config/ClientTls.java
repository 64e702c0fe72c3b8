package io.usher.node.config;

import java.nio.file.Path;

/**
 * Mutual TLS to brokers.
 *
 * @param files certificate and key of the calling program
 * @param authorities CAs that sign the certificates of brokers
 * @param isRenewed whether they are in a {@code tls.directory}, where Usher renews them
 */
public record ClientTls(TlsFiles files, Path authorities, boolean isRenewed) {

    /** Files that Usher does not renew. */
    public ClientTls(TlsFiles files, Path authorities) {
        this(files, authorities, false);
    }
}
