package io.usher.node.web;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * How monitoring authenticates clients of other machines: by a certificate. Changes of the files apply at once, as with
 * those of the API.
 *
 * @param certificate this broker's certificate chain, PEM
 * @param key its private key, PEM, unencrypted
 * @param authorities certificates of the CAs that issue client certificates, PEM
 * @param mayRead whether the holder of a client's certificate may read
 */
public record ClientCertificates(Path certificate, Path key, Path authorities, Predicate<SSLSession> mayRead) {

    WebServer.Tls tls() {
        return new WebServer.Tls(certificate, key, Optional.of(authorities), true);
    }
}
