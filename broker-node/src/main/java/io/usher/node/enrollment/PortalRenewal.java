package io.usher.node.enrollment;

import io.usher.node.config.PortalConfig;
import io.usher.node.pki.PortalCertificate;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the certificate of a portal valid, if it is one that the gateway makes itself. */
public final class PortalRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(PortalRenewal.class);

    private final TlsDirectory directory;
    private final PortalCertificate certificate;

    private PortalRenewal(PortalConfig.Tls tls) {
        directory = new TlsDirectory(
                Objects.requireNonNull(tls.certificate().toAbsolutePath().getParent()));
        certificate = new PortalCertificate(directory, tls.ownNames());
    }

    /**
     * Makes the certificate now if that is needed, and looks again every hour for as long as the process lives.
     *
     * @throws IOException when its files cannot be read or written
     */
    public static void start(Optional<PortalConfig> portal) throws IOException {
        Optional<PortalConfig.Tls> own =
                portal.flatMap(PortalConfig::tls).filter(tls -> !tls.ownNames().isEmpty());
        if (own.isPresent()) {
            PortalRenewal renewal = new PortalRenewal(own.get());
            renewal.renew();
            CertificateRenewal.hourly("portal-renewal", renewal::tryOnce);
        }
    }

    private void renew() throws IOException {
        try {
            if (certificate.renewIfDue(Instant.now())) {
                LOG.info("made a certificate for the portal; browsers must trust {}", directory.portalAuthority());
            }
        } catch (IOException e) {
            throw new IOException("cannot make the certificate of the portal in " + directory.path() + ": " + e, e);
        }
    }

    private void tryOnce() {
        try {
            renew();
        } catch (IOException | RuntimeException e) {
            LOG.warn("{}; the present one stays in use", e.getMessage());
        }
    }
}
