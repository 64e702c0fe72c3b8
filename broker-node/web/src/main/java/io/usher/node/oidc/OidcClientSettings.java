package io.usher.node.oidc;

import io.usher.node.files.SecretSource;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;

/**
 * A client of an OpenID Connect provider.
 *
 * @param tokens the provider, and how its ID tokens are read; their audience is the id of the client
 * @param secret of a confidential client; empty for a public one
 * @param scopes what the client asks for beside {@code openid}
 * @param domains domains allowed in user names; a name without a domain is always accepted
 * @param usesUserInfo whether the UserInfo endpoint is asked for what an ID token lacks
 * @param windowsClaim holds the user's Windows account; empty if the user claim does
 */
public record OidcClientSettings(
        OidcSettings tokens,
        Optional<SecretSource> secret,
        List<String> scopes,
        List<String> domains,
        boolean usesUserInfo,
        Optional<String> windowsClaim) {

    public OidcClientSettings {
        scopes = List.copyOf(scopes);
        domains = List.copyOf(domains);
    }

    /** Whether a name has no domain, or just one of the listed ones, before a backslash or behind an at sign. */
    boolean allows(String name) {
        String[] parts = Normalizer.normalize(name, Normalizer.Form.NFKC).split("[@\\\\]", -1);
        if (parts.length != 2) {
            return parts.length == 1;
        }
        return domains.stream().anyMatch(parts[name.contains("\\") ? 0 : 1]::equalsIgnoreCase);
    }

    public String clientId() {
        return tokens.audience();
    }
}
