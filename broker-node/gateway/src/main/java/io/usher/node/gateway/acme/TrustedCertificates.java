package io.usher.node.gateway.acme;

import io.usher.node.acme.AcmeState;
import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.PemFiles;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.PortalSection;
import io.usher.node.tls.PortalFiles;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Provides the files of a portal's trusted certificates, from the gateway's own ACME settings or else from the site's
 * configuration. The gateway's own certificate and CA are never touched. Thread-safe.
 */
public final class TrustedCertificates implements AutoCloseable {

    /** A validation may arrive at any portal, so the others need a few polls to learn a new name. */
    private static final Duration FIRST_ORDER_DELAY = Duration.ofSeconds(5);

    private final PortalFiles files;
    private final SiteChallenges challenges;
    private final ProxySelector proxy;
    private final boolean hasOwnAcme;
    private Optional<AcmeState> acme;
    private Optional<AcmeRenewal> renewal;
    private Optional<ConfigValues> applied = Optional.empty();

    /** Starts ordering if the gateway has ACME settings of its own. The portal's port must be open already. */
    public TrustedCertificates(
            PortalFiles files, Optional<AcmeState> own, SiteChallenges challenges, ProxySelector proxy) {
        this.proxy = proxy;
        this.files = files;
        this.challenges = challenges;
        hasOwnAcme = own.isPresent();
        acme = own;
        renewal = own.map(state -> AcmeRenewal.start(state, challenges, proxy, Duration.ZERO));
    }

    /** Follows the site's section. May be repeated after a failure. */
    public synchronized void apply(ConfigValues values) throws IOException, GeneralSecurityException {
        challenges.setNamesOfSite(values.find(PortalSection.NAMES).orElse(List.of()));
        if (!hasOwnAcme && !applied.equals(Optional.of(values))) {
            restartAcme(values);
            applied = Optional.of(values);
        }
        if (!hasOwnAcme && values.isSet(PortalSection.CERTIFICATE)) {
            PemFiles.replaceSecret(
                    files.ofSite(), PortalSection.certificate(values).pem());
        } else {
            Files.deleteIfExists(files.ofSite());
        }
    }

    private void restartAcme(ConfigValues values) throws IOException {
        close();
        Optional<String> authorities = values.find(PortalSection.ACME_CA);
        if (authorities.isPresent()) {
            PemFiles.replace(files.acmeAuthorityOfSite(), authorities.get());
        } else {
            Files.deleteIfExists(files.acmeAuthorityOfSite());
        }
        acme = values.find(PortalSection.ACME_DIRECTORY)
                .map(directory -> new AcmeSettings(
                        directory,
                        values.get(PortalSection.NAMES),
                        values.find(PortalSection.ACME_EMAIL),
                        authorities.map(pem -> files.acmeAuthorityOfSite())))
                .map(settings -> new AcmeState(files, settings));
        // A correction ends the back-off. A restart of the gateway must not, because of the CA's rate limits.
        if (applied.isPresent() || acme.isEmpty()) {
            Files.deleteIfExists(files.acmeFailure());
        }
        renewal = acme.map(state -> AcmeRenewal.start(state, challenges, proxy, FIRST_ORDER_DELAY));
    }

    /** Whether the gateway has ACME settings or an installed certificate, which take precedence over the site's. */
    public boolean overridesSite() {
        return hasOwnAcme || Files.exists(files.installed());
    }

    /** Why the latest order under the site's settings has failed. */
    public synchronized Optional<String> problem() {
        try {
            return hasOwnAcme || acme.isEmpty()
                    ? Optional.empty()
                    : acme.get().failure().map(failure -> "ACME: " + failure.problem());
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    /** The file of the certificate that an administrator has to renew; it may not exist. */
    public Path supplied() {
        return Files.exists(files.installed()) ? files.installed() : files.ofSite();
    }

    /** The file that ACME renews. One that was left behind when ACME was switched off does not count. */
    public synchronized Optional<Path> ordered() {
        return acme.map(state -> files.acme());
    }

    @Override
    public synchronized void close() {
        renewal.ifPresent(AcmeRenewal::close);
    }
}
