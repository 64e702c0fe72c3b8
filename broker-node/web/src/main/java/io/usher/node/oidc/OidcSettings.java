package io.usher.node.oidc;

import io.usher.node.tls.TrustSource;
import java.net.URI;
import java.util.Optional;

/**
 * The issuer whose tokens are accepted, and how they are read.
 *
 * @param issuer as tokens name it; https, or http on loopback
 * @param audience must be among the token's audiences
 * @param authorities CA certificates for the issuer, PEM; empty for those that the JDK trusts
 * @param userClaim the claim that names the user
 * @param groupsClaim the claim that lists the user's groups
 */
public record OidcSettings(
        URI issuer, String audience, Optional<TrustSource> authorities, String userClaim, String groupsClaim) {

    /** Returns advice if the URL is that of one of an issuer's endpoints. */
    public static Optional<String> issuerProblem(URI issuer) {
        String text = issuer.toString();
        String base = text.replaceFirst("/(\\.well-known/|protocol/openid-connect).*", "");
        if (!base.equals(text)) {
            return Optional.of("is the URL of an endpoint, not of the issuer; write " + base);
        }
        return issuer.getPath().matches(".*/(authorize|token)/?")
                ? Optional.of("is the URL of an endpoint; write the value of 'issuer' in the discovery document")
                : Optional.empty();
    }
}
