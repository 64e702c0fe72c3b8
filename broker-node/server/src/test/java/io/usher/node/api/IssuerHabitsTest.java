package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.JWTClaimsSet;
import io.usher.node.api.access.BearerToken;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.oidc.TokenException;
import io.usher.node.oidc.TokenHolder;
import io.usher.node.web.OutboundProxy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What issuers in use do that a plain token of a plain key set does not show. */
class IssuerHabitsTest {

    private static final String UNKNOWN_CURVE =
            "{\"kty\":\"EC\",\"crv\":\"brainpoolP256r1\",\"kid\":\"new\",\"x\":\"AQAB\",\"y\":\"AQAB\"}";

    private LocalIssuer issuer;
    private Optional<OidcTokens> tokens = Optional.empty();

    @BeforeEach
    void begin() throws Exception {
        issuer = new LocalIssuer();
    }

    @AfterEach
    void close() {
        tokens.ifPresent(OidcTokens::close);
        issuer.close();
    }

    /** Starts to take tokens, and waits until the keys are known. */
    private OidcTokens taken() throws Exception {
        OidcTokens started = OidcTokens.start(
                new OidcSettings(issuer.uri(), LocalIssuer.AUDIENCE, Optional.empty(), "preferred_username", "groups"),
                Clock.systemUTC(),
                OutboundProxy.DIRECT);
        tokens = Optional.of(started);
        String token = issuer.token("anybody");
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(started.holder(token).user()).isEqualTo("anybody"));
        return started;
    }

    @Test
    void groupsThatEntraLeavesOutAreNotTakenForNone() throws Exception {
        OidcTokens started = taken();
        Map<String, Object> names = Map.of("groups", "src1");
        List<UnaryOperator<JWTClaimsSet.Builder>> leftOut = List.of(
                claims -> claims.claim("_claim_names", names)
                        .claim("_claim_sources", Map.of("src1", Map.of("endpoint", "https://graph.example/groups"))),
                claims -> claims.claim("_claim_names", names).claim("groups", List.of("staff")),
                claims -> claims.claim("hasgroups", true),
                claims -> claims.claim("hasgroups", "true"));

        for (UnaryOperator<JWTClaimsSet.Builder> each : leftOut) {
            String token = issuer.token(issuer.key(), "alice", each);
            assertThatThrownBy(() -> started.holder(token))
                    .isInstanceOf(TokenException.class)
                    .hasMessageContaining("in the claim groups")
                    .hasMessageContaining("left them out because there are too many");
        }
    }

    @Test
    void otherClaimsMayStandElsewhere() throws Exception {
        String token = issuer.token(
                issuer.key(),
                "alice",
                claims -> claims.claim("_claim_names", Map.of("address", "src1"))
                        .claim("hasgroups", true)
                        .claim("groups", List.of("staff")));

        assertThat(taken().holder(token).groups()).containsExactly("staff");
    }

    @Test
    void aKeyOfAnUnknownCurveDoesNotSpoilTheOthers() throws Exception {
        issuer.publish(UNKNOWN_CURVE + ",{\"kty\":\"LATTICE\",\"kid\":\"newer\"},{\"kid\":\"none\"}");

        assertThat(taken().holder(issuer.token("alice", "staff")).user()).isEqualTo("alice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JWT", "jwt", "at+jwt", "application/at+jwt", "application/AT+JWT"})
    void takesTheTypesOfAccessTokens(String type) throws Exception {
        String token = issuer.token(issuer.key(), type, "alice", claims -> claims);

        assertThat(taken().holder(token).user()).isEqualTo("alice");
    }

    @Test
    void saysWhichTypesItTakes() throws Exception {
        OidcTokens started = taken();
        String token = issuer.token(issuer.key(), "logout+jwt", "alice", claims -> claims);

        assertThatThrownBy(() -> started.holder(token)).hasMessageContaining("its typ must be JWT or at+jwt");
    }

    @Test
    void followsAnIssuerThatWasSetUpAnewWithTheSameNameOfTheKey() throws Exception {
        OidcTokens started = taken();
        issuer.rotate("first");
        String token = issuer.token("alice", "staff");

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(started.holder(token).user()).isEqualTo("alice"));
    }

    @Test
    void signaturesThatNeverFitDoNotMakeTheBrokerAskEachTime() throws Exception {
        OidcTokens started = taken();
        int before = issuer.fetches();
        long began = System.nanoTime();
        ECKey other = LocalIssuer.newKey("first");
        for (int n = 0; n < 200; n++) {
            String token = issuer.token(other, "alice" + n, claims -> claims);
            assertThatThrownBy(() -> started.holder(token)).isInstanceOf(TokenException.class);
        }

        assertThat(issuer.fetches() - before).isLessThanOrEqualTo(LocalIssuer.maxFetchesSince(began));
    }

    @Test
    void aUserIsAlsoKnownByWhatTheIssuerNeverGivesToAnother() throws Exception {
        TokenHolder holder = taken().holder(issuer.token("alice", "staff"));

        assertThat(BearerToken.identity(holder).names())
                .containsExactly("oidc:alice", "oidc-sub:" + issuer.uri() + "#s-alice", "oidc-group:staff");
    }

    @Test
    void offersNoOtherProtocolWhenItFetchesKeys() throws Exception {
        taken();

        assertThat(issuer.wasOfferedOtherProtocols()).isFalse();
    }
}
