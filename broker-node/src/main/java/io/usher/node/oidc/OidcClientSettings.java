package io.usher.node.oidc;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A client of an OpenID Connect provider.
 *
 * @param tokens the provider, and how its ID tokens are read; their audience is the id of the client
 * @param secretFile holds the secret of a confidential client; empty for a public one
 * @param scopes what the client asks for beside {@code openid}
 */
public record OidcClientSettings(OidcSettings tokens, Optional<Path> secretFile, List<String> scopes) {

    public OidcClientSettings {
        scopes = List.copyOf(scopes);
    }

    public String clientId() {
        return tokens.audience();
    }
}
