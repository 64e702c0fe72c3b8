package io.usher.node.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** What is different with Google. Asks no provider. */
class OidcClientSettingsTest {
    private static final String GOOGLE = "accounts.google.com";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            accounts.google.com | corp.example |              | vera@corp.example | Corp.example  | true
            accounts.google.com | corp.example |              | vera@corp.example |               | false
            accounts.google.com | corp.example |              | vera@corp.example | other.example | false
            accounts.google.com | corp.example | main.example | vera@corp.example | main.example  | true
            accounts.google.com | corp.example | main.example | vera@corp.example | corp.example  | false
            accounts.google.com |              |              | vera              |               | false
            accounts.google.com | gmail.com    |              | vera@gmail.com    |               | true
            accounts.google.com | gmail.com    | corp.example | vera@gmail.com    |               | false
            login.corp.example  | corp.example |              | vera@corp.example |               | true
            """)
    void hostedDomainsFollowTheDomainsWithGoogle(
            String issuer, @Nullable String domain, @Nullable String hostedDomain, ArgumentsAccessor row) {
        assertThat(settings(issuer, domain, hostedDomain).allowsHostedDomain(String.valueOf(row.get(3)), row.get(4)))
                .isEqualTo(row.getBoolean(5));
    }

    @Test
    void googleIsAskedForARefreshTokenInItsOwnWay() {
        assertThat(settings(GOOGLE, null, null).extraParameters()).containsEntry("access_type", "offline");
        assertThat(settings("login.corp.example", null, null).extraParameters()).isEmpty();
    }

    private static OidcClientSettings settings(String issuer, @Nullable String domain, @Nullable String hostedDomain) {
        return new OidcClientSettings(
                new OidcSettings(URI.create("https://" + issuer), "usher", Optional.empty(), "email", "groups"),
                Optional.empty(),
                List.of("email"),
                Stream.ofNullable(domain).toList(),
                Stream.ofNullable(hostedDomain).toList(),
                false,
                Optional.empty());
    }
}
