package io.usher.node.rdp;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;

/** Answers the TLS-ALPN-01 challenges of an ACME CA (RFC 8737). */
public interface AcmeResponder {

    /** The application protocol that a CA offers. */
    String PROTOCOL = "acme-tls/1";

    /**
     * Returns what presents the challenge of a name; empty if it has none. Must not block, and must complete within
     * seconds.
     *
     * @param name from an unauthenticated client
     */
    CompletionStage<Optional<SSLContext>> challenge(String name);
}
