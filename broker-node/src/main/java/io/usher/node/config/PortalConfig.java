package io.usher.node.config;

import io.usher.node.directory.DirectorySettings;
import io.usher.node.oidc.OidcClientSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The portal of a gateway. At least one way to sign in is on.
 *
 * @param listen where browsers arrive
 * @param tls what it presents to browsers; empty for plain HTTP, which is on loopback
 * @param resource what RDP clients get that come to the same port; empty if they are refused
 * @param hostAccounts whether people sign in with the accounts that they have on the hosts
 * @param directory checks names and passwords; empty for none
 * @param oidc signs people in with OpenID Connect; empty for none
 */
public record PortalConfig(
        Address listen,
        Optional<Tls> tls,
        Optional<String> resource,
        boolean hostAccounts,
        Optional<DirectorySettings> directory,
        Optional<OidcClientSettings> oidc) {

    /**
     * The certificate of a portal and its key, both PEM. They may be replaced while the gateway runs.
     *
     * @param ownNames the names for which the gateway makes and renews the files; empty if they come from elsewhere
     */
    public record Tls(Path certificate, Path key, List<String> ownNames) {
        public Tls {
            ownNames = List.copyOf(ownNames);
        }
    }
}
