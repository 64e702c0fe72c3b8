package io.usher.node.backup;

import io.usher.node.config.Address;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;

/** The machine of a running broker, as the setup commands laid it out. */
public record BrokerMachine(String broker, Address listen, Address advertise, SiteFiles files) {

    SavedMachine read() throws IOException {
        if (!AuthorityFiles.areThere(new TlsDirectory(files.brokerKeys()))) {
            throw new IOException("this broker does not have the keys of the site's CA yet");
        }
        return new SavedMachine(broker, listen, advertise, files.readAsBroker());
    }
}
