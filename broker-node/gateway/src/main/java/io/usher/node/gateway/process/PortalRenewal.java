package io.usher.node.gateway.process;

import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.pki.PortalCertificate;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.process.FailureWords;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.ServerCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews the portal's certificate, if the gateway generates it. */
final class PortalRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(PortalRenewal.class);

    /** Later than certbot and lego renew. */
    private static final Duration WARNING = Duration.ofDays(14);

    private final TlsDirectory directory;
    private final PortalCertificate certificate;

    private PortalRenewal(PortalConfig.Tls tls) {
        directory = new TlsDirectory(
                Objects.requireNonNull(tls.certificate().toAbsolutePath().getParent()));
        certificate = new PortalCertificate(directory, tls.ownNames());
    }

    /**
     * Creates or renews the certificate if needed, now and then every hour.
     *
     * @throws IOException when its files cannot be read or written
     */
    static void start(Optional<PortalConfig> portal) throws IOException {
        Optional<PortalConfig.Tls> own =
                portal.flatMap(PortalConfig::tls).filter(tls -> !tls.ownNames().isEmpty());
        if (own.isPresent()) {
            PortalRenewal renewal = new PortalRenewal(own.get());
            renewal.renew();
            renewal.reportSingleLabels();
            CertificateRenewal.hourly("portal-renewal", renewal::tryOnce);
        }
    }

    private void renew() throws IOException {
        try {
            if (certificate.renewIfDue(Instant.now())) {
                LOG.info("created a certificate for the portal; browsers must trust {}", directory.portalAuthority());
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot create the portal certificate in " + directory.path() + ": " + FailureWords.of(e), e);
        }
    }

    private void reportSingleLabels() throws IOException {
        if (certificate.permitsSingleLabels()) {
            LOG.warn(
                    "the portal's CA can vouch for any web site whose name ends in {}; delete {} and {}, restart the"
                            + " gateway, and replace the CA in the browsers",
                    certificate.singleLabels(),
                    directory.portalAuthority(),
                    directory.portalAuthorityKey());
        } else if (!certificate.singleLabels().isEmpty()) {
            LOG.info("the portal's certificate leaves out the names without a dot: {}", certificate.singleLabels());
        }
    }

    /** Nothing here renews an installed certificate. */
    private void warnOfExpiry() {
        Path file = new PortalFiles(directory.path()).installed();
        ServerCertificate.find(file)
                .filter(installed -> installed.expiry().isBefore(Instant.now().plus(WARNING)))
                .ifPresent(installed -> LOG.warn(
                        "the installed {} is valid only until {}; run 'usher gateway install-certificate' with a"
                                + " new one, or delete {}",
                        installed,
                        installed.expiry(),
                        file));
    }

    private void tryOnce() {
        warnOfExpiry();
        try {
            renew();
        } catch (IOException | RuntimeException e) {
            LOG.warn("{}; keeping the current certificate", e.getMessage());
        }
    }
}
