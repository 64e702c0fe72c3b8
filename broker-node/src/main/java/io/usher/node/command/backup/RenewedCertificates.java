package io.usher.node.command.backup;

import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * Renews the restored certificates of this machine, which may have expired since the backup or lack its address.
 *
 * @param host where others reach this machine
 */
record RenewedCertificates(MachineFolders folders, String host, Instant now) implements SetupStep {

    @Override
    public String what() {
        return "renew the certificates of this machine where necessary";
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public void run() {
        TlsDirectory ofBroker = new TlsDirectory(folders.certificates(Service.BROKER));
        TlsDirectory ofGateway = new TlsDirectory(folders.certificates(Service.GATEWAY));
        try {
            new ServiceDirectory(ofBroker.path()).requireNoLinks();
            SiteAuthority authority = SiteAuthority.in(ofBroker)
                    .orElseThrow(() -> new IOException("the keys of the site's CA are not in " + ofBroker.path()));
            Renewal.renewBroker(ofBroker, authority, List.of(host), now);
            folders.give(ofBroker.path(), Service.BROKER);
            if (Files.exists(ofGateway.clientCertificate())) {
                new ServiceDirectory(ofGateway.path()).requireNoLinks();
                renewIfExpired(ofGateway, authority);
                folders.give(ofGateway.path(), Service.GATEWAY);
            }
        } catch (IOException e) {
            throw WrittenConfiguration.failed(ofBroker.path(), e);
        }
    }

    /** The gateway renews a valid certificate by itself. */
    private void renewIfExpired(TlsDirectory gateway, SiteAuthority authority) throws IOException {
        X509Certificate old =
                PemFiles.readCertificates(gateway.clientCertificate()).get(0);
        // The gateway can write this file, and must not choose whom the CA certifies.
        if (old.getNotAfter().toInstant().isAfter(now) || !authority.hasIssued(old)) {
            return;
        }
        try {
            Holder holder = Holder.of(old);
            if (holder.units().contains(SiteAuthority.GATEWAYS)) {
                // The old key may have been revoked.
                Files.deleteIfExists(gateway.clientKey());
                SiteAuthority.Issued issued =
                        authority.certify(OwnKeys.in(gateway.clientKey()).getPublic(), holder, Purpose.CLIENT, now);
                PemFiles.replace(gateway.clientCertificate(), issued.certificate());
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the subject of " + gateway.clientCertificate(), e);
        }
    }
}
