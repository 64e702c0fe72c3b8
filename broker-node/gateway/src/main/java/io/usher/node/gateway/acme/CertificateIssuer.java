package io.usher.node.gateway.acme;

import io.usher.node.tls.ServerCertificate;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import org.shredzone.acme4j.exception.AcmeException;

/** What a gateway asks of an ACME CA. The methods block. */
interface CertificateIssuer {

    /**
     * When the CA suggests renewing a certificate (ARI, RFC 9773).
     *
     * @param askAgain when it suggests asking again
     */
    record RenewalWindow(Instant start, Instant end, Optional<Instant> askAgain) {}

    /** Orders a certificate, as the renewal of another one if that is given. */
    ServerCertificate order(Optional<ServerCertificate> replaced)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException;

    /** Empty if the CA offers no renewal information. */
    Optional<RenewalWindow> renewalWindow(ServerCertificate certificate)
            throws AcmeException, IOException, GeneralSecurityException;
}
