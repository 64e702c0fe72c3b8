package io.usher.node.api;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A certificate for a portal. */
final class SampleCertificate {
    private SampleCertificate() {}

    /** Key and chain, for a request in text format. */
    static String escapedPem() {
        Authority authority = Authority.create("Corp CA", Instant.now(), Duration.ofDays(1));
        Holder holder = new Holder("portal", List.of(), List.of("desk.example"));
        var own = authority.issue(holder, Purpose.SERVER, Instant.now(), Duration.ofDays(1));
        X509Certificate root = authority.credentials().certificate();
        try {
            return (PemFiles.text(own.key()) + PemFiles.text(own.certificate(), root)).replace("\n", "\\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
