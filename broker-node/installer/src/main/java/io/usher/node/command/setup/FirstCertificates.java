package io.usher.node.command.setup;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Creates the CA of a new site, and the certificates of its first broker.
 *
 * @param addresses at which the broker is reached
 */
record FirstCertificates(MachineFolders folders, String site, String broker, List<String> addresses, Instant now)
        implements SetupStep {
    FirstCertificates {
        addresses = List.copyOf(addresses);
    }

    private TlsDirectory directory() {
        return new TlsDirectory(folders.certificates(Service.BROKER));
    }

    @Override
    public String what() {
        return "create the site's CA, and certificates for " + String.join(", ", addresses) + ", in "
                + directory().path();
    }

    @Override
    public boolean isDone() {
        // Written last.
        return Files.exists(directory().peerCertificate());
    }

    @Override
    public void run() {
        try {
            new ServiceDirectory(directory().path()).requireNoLinks();
            Optional<SiteAuthority> interrupted = SiteAuthority.in(directory());
            if (interrupted.isPresent()) {
                interrupted.get().renewOwn(SiteAuthority.holderOfBroker(broker, addresses), now);
            } else {
                // A partial CA from an interrupted run has signed nothing, so it is safe to delete.
                for (Path part : List.of(
                        directory().authority(),
                        directory().authorityKey(),
                        directory().brokersAuthority(),
                        directory().brokersAuthorityKey())) {
                    Files.deleteIfExists(part);
                }
                SiteAuthority.found(directory(), site, broker, addresses, now);
            }
            folders.give(directory().path(), Service.BROKER);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(directory().path(), e);
        }
    }
}
