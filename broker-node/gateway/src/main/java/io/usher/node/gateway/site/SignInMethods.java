package io.usher.node.gateway.site;

import io.usher.core.model.security.SiteDomain;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.oidc.OidcClient;
import io.usher.node.oidc.OidcSettings;
import io.usher.proto.v1.AccountDomain;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * How users can sign in at one moment.
 *
 * @param areOfSite whether they come from the site's configuration, and not from the gateway's file
 */
public record SignInMethods(
        boolean hostAccounts, Optional<Directory> directory, Optional<OidcClient> provider, boolean areOfSite) {

    public static final SignInMethods NONE = new SignInMethods(false, Optional.empty(), Optional.empty(), false);

    /** Whether the sign-in page asks for a password. */
    public boolean takePasswords() {
        return hostAccounts || directory.isPresent();
    }

    /** Whether nobody can sign in. */
    public boolean isEmpty() {
        return !takePasswords() && provider.isEmpty();
    }

    /** Returns the domain of the directory, or else the only one of the provider; without a name if there is none. */
    public AccountDomain domain() {
        Optional<String> name = directory
                .map(known -> SiteDomain.ofEntry(known.settings().base()))
                .filter(domain -> !domain.isEmpty())
                .or(() -> provider.map(client -> client.settings().domains())
                        .filter(domains -> domains.size() == 1)
                        .map(List::getFirst));
        return AccountDomain.newBuilder().setName(name.orElse("")).build();
    }

    /** Returns the directory servers that get a password which is typed now. */
    public Recipients ofPassword() {
        return directory
                .map(Directory::settings)
                .map(settings -> Recipients.of(settings.servers(), settings.authorities()))
                .orElse(new Recipients(""));
    }

    /** Returns the provider that issues a refresh token now. */
    public Recipients ofRefreshToken() {
        OidcSettings issuer = provider.orElseThrow().settings().tokens();
        return Recipients.of(List.of(issuer.issuer()), issuer.authorities());
    }

    /** Returns as much of the directory as may get a password again; empty if no server may. */
    public Optional<Directory> directoryFor(Recipients recipients) throws IOException {
        if (directory.isEmpty() || recipients.equals(ofPassword())) {
            return directory;
        }
        DirectorySettings all = directory.get().settings();
        List<URI> servers = recipients.among(all.servers());
        return servers.isEmpty() || !recipients.canVerifyWith(all.authorities())
                ? Optional.empty()
                : Optional.of(new Directory(new DirectorySettings(
                        servers, recipients.among(all.authorities()), all.base(), all.access(), all.nameAttribute())));
    }

    /** The same for the provider and a refresh token. */
    public Optional<OidcClient> providerFor(Recipients recipients) throws IOException {
        if (provider.isEmpty() || recipients.equals(ofRefreshToken())) {
            return provider;
        }
        OidcSettings issuer = provider.get().settings().tokens();
        return recipients.among(List.of(issuer.issuer())).isEmpty() || !recipients.canVerifyWith(issuer.authorities())
                ? Optional.empty()
                : Optional.of(provider.get().trusting(recipients.among(issuer.authorities())));
    }
}
