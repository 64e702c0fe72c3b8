package io.usher.node.command.setup;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;

/** Issues the certificate of the gateway on a broker's machine, which has the CA and so needs no token. */
public record OwnGatewayCertificate(MachineFolders folders, String machine, Instant now) implements SetupStep {
    private TlsDirectory directory() {
        return new TlsDirectory(folders.certificates(Service.GATEWAY));
    }

    /** Roles are granted by name, and a machine may have the name of its administrator. */
    private String name() {
        return SiteAuthority.gatewayBeside(machine);
    }

    @Override
    public String what() {
        return "issue a certificate for " + name() + " in " + directory().path();
    }

    @Override
    public boolean isDone() {
        try {
            return Files.exists(directory().clientCertificate())
                    && authority()
                            .hasIssued(PemFiles.readCertificates(directory().clientCertificate())
                                    .get(0));
        } catch (IOException e) {
            throw WrittenConfiguration.failed(directory().path(), e);
        }
    }

    @Override
    public void run() {
        try {
            new ServiceDirectory(directory().path()).requireNoLinks();
            PemFiles.makeDirectory(directory().path());
            Holder holder = SiteAuthority.holderOfGateway(name(), true);
            SiteAuthority.Issued issued =
                    authority().certify(OwnKeys.in(directory().clientKey()).getPublic(), holder, Purpose.CLIENT, now);
            PemFiles.replace(directory().authority(), issued.authority());
            PemFiles.replace(directory().clientCertificate(), issued.certificate());
            folders.give(directory().path(), Service.GATEWAY);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(directory().path(), e);
        }
    }

    private SiteAuthority authority() throws IOException {
        TlsDirectory ofBroker = new TlsDirectory(folders.certificates(Service.BROKER));
        return SiteAuthority.in(ofBroker)
                .orElseThrow(() -> new IOException("the keys of the site's CA are not in " + ofBroker.path()));
    }
}
