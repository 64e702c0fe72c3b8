package io.usher.node.gateway.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.oidc.OidcClientSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OidcOptionsTest {
    @Test
    void hasDefaultsForClaims(@TempDir Path folder) throws IOException {
        OidcClientSettings settings = read("", folder);

        assertThat(settings.tokens().userClaim()).isEqualTo("preferred_username");
        assertThat(settings.tokens().groupsClaim()).isEqualTo("groups");
        assertThat(settings.windowsClaim()).isEmpty();
        assertThat(settings.domains()).isEmpty();
        assertThat(settings.usesUserInfo()).isTrue();
    }

    @Test
    void readsTheOptionsForClaims(@TempDir Path folder) throws IOException {
        OidcClientSettings settings =
                read("user-claim: email, windows-claim: account, domains: [corp.example], userinfo: false", folder);

        assertThat(settings.tokens().userClaim()).isEqualTo("email");
        assertThat(settings.windowsClaim()).contains("account");
        assertThat(settings.domains()).containsExactly("corp.example");
        assertThat(settings.usesUserInfo()).isFalse();
    }

    private static OidcClientSettings read(String options, Path folder) throws IOException {
        String yaml = "  oidc: {issuer: 'https://127.0.0.1', client-id: usher, " + options + "}\n";
        return GatewayFile.portal(yaml, folder).oidc().orElseThrow();
    }
}
