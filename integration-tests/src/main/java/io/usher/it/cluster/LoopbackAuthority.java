package io.usher.it.cluster;

import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The certificates of a short-lived site whose programs all run on loopback, as its own CA would issue them. */
public record LoopbackAuthority(Path folder, List<String> brokers) {

    private static final List<String> ADDRESSES = List.of("127.0.0.1");

    public LoopbackAuthority {
        brokers = List.copyOf(brokers);
    }

    /** Creates the CA, and a directory for each broker. */
    public static LoopbackAuthority found(Path folder, String site, List<String> brokers) throws IOException {
        LoopbackAuthority created = new LoopbackAuthority(folder, brokers);
        TlsDirectory first = created.directoryOf(brokers.getFirst());
        SiteAuthority.found(first, site, brokers.getFirst(), ADDRESSES, Instant.now());
        for (String broker : brokers.subList(1, brokers.size())) {
            TlsDirectory directory = created.directoryOf(broker);
            PemFiles.makeDirectory(directory.path());
            for (Path file : List.of(
                    first.authority(), first.authorityKey(), first.brokersAuthority(), first.brokersAuthorityKey())) {
                Files.copy(file, directory.path().resolve(file.getFileName()));
            }
            SiteAuthority.in(directory)
                    .orElseThrow()
                    .renewOwn(SiteAuthority.holderOfBroker(broker, ADDRESSES), Instant.now());
        }
        return created;
    }

    /** Returns the directory of a broker or a client. */
    public TlsDirectory directoryOf(String name) {
        return new TlsDirectory(folder.resolve(name));
    }

    /** Issues the certificate of a client, and returns its directory. */
    public TlsDirectory issue(Holder client) throws IOException {
        TlsDirectory directory = directoryOf(client.commonName());
        PemFiles.makeDirectory(directory.path());
        SiteAuthority.Issued issued = SiteAuthority.in(directoryOf(brokers.getFirst()))
                .orElseThrow()
                .certify(OwnKeys.in(directory.clientKey()).getPublic(), client, Purpose.CLIENT, Instant.now());
        PemFiles.replace(directory.clientCertificate(), issued.certificate());
        PemFiles.replace(directory.authority(), issued.authority());
        return directory;
    }
}
