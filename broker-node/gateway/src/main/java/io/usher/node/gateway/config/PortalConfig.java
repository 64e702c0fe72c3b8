package io.usher.node.gateway.config;

import io.usher.core.model.AddressRange;
import io.usher.node.acme.AcmeState;
import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.oidc.OidcClientSettings;
import io.usher.node.rdp.ClientAddresses;
import io.usher.node.tls.PortalFiles;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The portal of a gateway.
 *
 * @param listen where browsers connect
 * @param tls what it presents to browsers; empty for plain HTTP, which is on loopback
 * @param proxies the reverse proxies in front of it
 * @param rdpFiles where its .rdp files lead
 * @param resource the resource for RDP clients that connect to the same port; empty if they are refused
 * @param setsSignIn whether the next three take precedence over the site's sign-in settings
 * @param hostAccounts whether people sign in with the accounts that they have on the hosts
 * @param directory checks names and passwords; empty for none
 * @param oidc signs people in with OpenID Connect; empty for none
 * @param windows the domain of users at hosts that require NLA
 */
public record PortalConfig(
        Address listen,
        Optional<Tls> tls,
        Proxies proxies,
        RdpFiles rdpFiles,
        Optional<String> resource,
        boolean setsSignIn,
        boolean hostAccounts,
        Optional<DirectorySettings> directory,
        Optional<OidcClientSettings> oidc,
        WindowsDomain windows) {

    /** Where the portal's .rdp files lead. */
    public enum RdpFiles {
        /** Through the RD Gateway at the portal's address. */
        GATEWAY,
        /** To the first route of the resource. */
        DIRECT
    }

    /**
     * The reverse proxies in front of a portal.
     *
     * @param networks the addresses whose X-Forwarded headers count
     * @param publicUrl where browsers open the portal through them; empty if the Host header tells
     */
    public record Proxies(List<AddressRange> networks, Optional<URI> publicUrl) {
        public static final Proxies NONE = new Proxies(List.of(), Optional.empty());

        public Proxies {
            networks = List.copyOf(networks);
        }

        public boolean contains(InetAddress address) {
            return networks.stream().anyMatch(network -> network.contains(ClientAddresses.text(address)));
        }
    }

    /**
     * The certificate of a portal and its key, both PEM. They may be replaced while the gateway runs.
     *
     * @param ownNames the names for which the gateway makes and renews the files; empty if they come from elsewhere
     * @param acme where it orders a trusted certificate for some of those names
     */
    public record Tls(Path certificate, Path key, List<String> ownNames, Optional<AcmeSettings> acme) {
        public Tls {
            ownNames = List.copyOf(ownNames);
        }

        /** Returns where installed and ACME certificates are; empty if the configuration names the only one. */
        public Optional<PortalFiles> trustedFiles() {
            return ownNames.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new PortalFiles(
                            Objects.requireNonNull(certificate.toAbsolutePath().getParent())));
        }

        public Optional<AcmeState> acmeState() {
            return acme.flatMap(settings -> trustedFiles().map(files -> new AcmeState(files, settings)));
        }
    }
}
