package io.usher.node.oidc;

import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client of an OpenID Connect provider.
 *
 * @param tokens the provider, and how its ID tokens are read; their audience is the id of the client
 * @param secret of a confidential client; empty for a public one
 * @param scopes what the client asks for beside {@code openid}
 * @param domains domains allowed in user names; a name without a domain is always accepted
 * @param hostedDomains values allowed in the claim {@code hd}; if empty, {@code domains} with Google, and else any
 * @param usesUserInfo whether the UserInfo endpoint is asked for what an ID token lacks
 * @param windowsClaim holds the user's Windows account; empty if the user claim does
 */
public record OidcClientSettings(
        OidcSettings tokens,
        Optional<SecretSource> secret,
        List<String> scopes,
        List<String> domains,
        List<String> hostedDomains,
        boolean usesUserInfo,
        Optional<String> windowsClaim) {

    private static final String GMAIL = "gmail.com";

    public OidcClientSettings {
        scopes = List.copyOf(scopes);
        domains = List.copyOf(domains);
        hostedDomains = List.copyOf(hostedDomains);
    }

    /** Whether a name has no domain, or just one of the listed ones, before a backslash or behind an at sign. */
    boolean allows(String name) {
        String[] parts = Normalizer.normalize(name, Normalizer.Form.NFKC).split("[@\\\\]", -1);
        if (parts.length != 2) {
            return parts.length == 1;
        }
        return domains.stream().anyMatch(parts[name.contains("\\") ? 0 : 1]::equalsIgnoreCase);
    }

    /** Whether the claim {@code hd}, which Google sends only for the accounts of an organization, is allowed. */
    boolean allowsHostedDomain(String name, @Nullable Object claim) {
        if (!hostedDomains.isEmpty()) {
            return isAmong(hostedDomains, claim);
        }
        // A private account can have any company's address, but an address of Gmail is nobody else's.
        return !isGoogle() || isAmong(domains, name.endsWith("@" + GMAIL) ? GMAIL : claim);
    }

    private static boolean isAmong(List<String> allowed, @Nullable Object claim) {
        return claim instanceof String domain && allowed.stream().anyMatch(domain::equalsIgnoreCase);
    }

    private boolean isGoogle() {
        return "accounts.google.com".equals(tokens.issuer().getHost());
    }

    /** Google refuses the scope offline_access, and issues a refresh token only after its consent page. */
    Map<String, String> extraParameters() {
        return isGoogle() ? Map.of("access_type", "offline", "prompt", "consent") : Map.of();
    }

    OidcClientSettings trusting(Optional<TrustSource> authorities) {
        OidcSettings changed = new OidcSettings(
                tokens.issuer(), tokens.audience(), authorities, tokens.userClaim(), tokens.groupsClaim());
        return new OidcClientSettings(changed, secret, scopes, domains, hostedDomains, usesUserInfo, windowsClaim);
    }

    public String clientId() {
        return tokens.audience();
    }
}
