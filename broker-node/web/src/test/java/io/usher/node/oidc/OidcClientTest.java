package io.usher.node.oidc;

import static io.usher.node.oidc.TestProvider.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.usher.node.files.SecretSource;
import io.usher.node.oidc.OidcClient.SignedIn;
import io.usher.node.oidc.OidcClient.Start;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway signs people in at a provider. */
class OidcClientTest {
    private static final URI BACK = URI.create("https://desktops.example.net/signed-in");
    private static final String USER_CLAIM = "preferred_username";

    @TempDir
    private Path folder;

    private TestProvider provider;
    private OidcClient gateway;
    private HttpClient browser;
    private List<String> hostedDomains = List.of();

    @BeforeEach
    void start() throws Exception {
        provider = TestProvider.start("127.0.0.1", folder).user("vera", "right", "sales", "staff");
        gateway = anotherGateway();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(provider.authority())}, null);
        browser = HttpClient.newBuilder().sslContext(tls).build();
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private OidcClient anotherGateway() throws IOException {
        return client(tokens(provider, CLIENT, USER_CLAIM), List.of(), true, Optional.empty());
    }

    private OidcClient client(
            OidcSettings tokens, List<String> domains, boolean usesUserInfo, Optional<String> windowsClaim)
            throws IOException {
        Optional<SecretSource> secret = Optional.of(new SecretSource.InFile(provider.secretFile()));
        return new OidcClient(
                new OidcClientSettings(
                        tokens, secret, List.of("profile"), domains, hostedDomains, usesUserInfo, windowsClaim),
                OutboundProxy.DIRECT);
    }

    private static OidcSettings tokens(TestProvider issuer, String clientId, String userClaim) {
        return new OidcSettings(
                issuer.issuer(),
                clientId,
                Optional.of(new TrustSource.InFile(issuer.authority())),
                userClaim,
                "groups");
    }

    /** Fills in the form, and returns the parameters with which the browser comes back. */
    private Map<String, String> logIn(Start start) throws Exception {
        HttpRequest form = HttpRequest.newBuilder(start.location())
                .POST(HttpRequest.BodyPublishers.ofString("username=vera&password=right"))
                .build();
        String back = browser.send(form, HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("Location")
                .orElseThrow();
        return TestProvider.fields(URI.create(back).getRawQuery());
    }

    private SignedIn signIn() throws Exception {
        Start start = gateway.begin(BACK, false);
        return gateway.finish(BACK, start.pending(), logIn(start));
    }

    private void assertRefused(String reason, UnaryOperator<JWTClaimsSet.Builder> change) {
        provider.changeIdTokens(change);
        assertThatThrownBy(this::signIn)
                .isInstanceOfSatisfying(
                        TokenException.class, e -> assertThat(e.isTemporary()).isFalse())
                .hasMessageContaining(reason);
    }

    @Test
    void oneGatewayFinishesWhatAnotherBeganAndThePersonSignsOutAgain() throws Exception {
        Start start = gateway.begin(BACK, false);

        SignedIn vera = anotherGateway().finish(BACK, start.pending(), logIn(start));

        assertThat(vera.name()).isEqualTo("vera");
        assertThat(vera.groups()).containsExactly("sales", "staff");
        assertThat(vera + " " + start).doesNotContain(vera.idToken(), start.pending());
        URI out = gateway.signOut(Optional.of(vera.idToken()), BACK).orElseThrow();
        assertThat(TestProvider.fields(out.getRawQuery()))
                .containsEntry("id_token_hint", vera.idToken())
                .containsEntry("post_logout_redirect_uri", BACK.toString());
        browser.send(HttpRequest.newBuilder(out).build(), HttpResponse.BodyHandlers.discarding());
        assertThat(provider.signOuts()).isOne();
    }

    @Test
    void onlyARequestForCredentialsOrTheTokenSaysWhenThePersonAuthenticated() throws Exception {
        assertThat(gateway.begin(BACK, false).location()).hasNoParameter("prompt");
        assertThat(signIn().authenticationAge()).isEmpty();

        Start start = gateway.begin(BACK, true);
        assertThat(start.location()).hasParameter("prompt", "login").hasParameter("max_age", "0");
        assertThat(gateway.finish(BACK, start.pending(), logIn(start)).authenticationAge())
                .contains(Duration.ZERO);

        provider.changeIdTokens(claims -> claims.claim(
                "auth_time", claims.build().getIssueTime().toInstant().getEpochSecond() - 3_600));
        assertThat(gateway.finish(BACK, start.pending(), logIn(start)).authenticationAge())
                .contains(Duration.ofHours(1));
    }

    @Test
    void aNewProviderOrClientDoesNotGetTheIdTokenOfTheOldOne() throws Exception {
        Optional<String> idToken = Optional.of(signIn().idToken());

        try (TestProvider next = TestProvider.start("127.0.0.1", Files.createDirectory(folder.resolve("next")))) {
            for (OidcSettings tokens : List.of(tokens(next, CLIENT, USER_CLAIM), tokens(provider, "new", USER_CLAIM))) {
                OidcClient changed = client(tokens, List.of(), true, Optional.empty());
                assertThat(changed.signOut(idToken, BACK)).isEmpty();
            }
        }
    }

    @Test
    void aClaimNamesTheWindowsAccount() throws Exception {
        gateway = client(tokens(provider, CLIENT, USER_CLAIM), List.of(), true, Optional.of("account"));
        assertThat(signIn().windowsAccount()).isEmpty();

        provider.changeIdTokens(claims -> claims.claim("account", "ACME\\müller"));
        assertThat(signIn()).returns("vera", SignedIn::name).returns("ACME\\müller", SignedIn::windowsAccount);

        for (Object wrong : List.of(List.of("a", "b"), "ACME\\", "a\\b@c", "a\nb", "a".repeat(256))) {
            assertRefused("sign-in.oidc.windows-claim", claims -> claims.claim("account", wrong));
        }
    }

    @Test
    void aGuestWithTheNameOfAColleagueIsRefused() throws Exception {
        assertRefused("sign-in.oidc.domains", claims -> claims.claim("preferred_username", "vera@corp.example"));
        gateway = client(tokens(provider, CLIENT, USER_CLAIM), List.of("corp.example"), true, Optional.empty());

        for (String guest : List.of("vera@partner.example", "PARTNER\\vera", "vera@partner.example@corp.example")) {
            assertRefused("sign-in.oidc.domains", claims -> claims.claim("preferred_username", guest));
        }
        provider.changeIdTokens(claims -> claims.claim("preferred_username", "vera@CORP.example"));
        assertThat(signIn().name()).isEqualToIgnoringCase("vera@corp.example");
    }

    @Test
    void anAnswerCountsOnceAndOnlyInTheBrowserThatBegan() throws Exception {
        Start start = gateway.begin(BACK, false);
        Start other = gateway.begin(BACK, false);
        Map<String, String> answer = logIn(start);
        Map<String, String> swapped = logIn(other);
        swapped.put("code", logIn(start).get("code"));

        assertThatThrownBy(() -> gateway.finish(BACK, "", answer)).hasMessageContaining("no sign-in in progress");
        assertThatThrownBy(() -> gateway.finish(BACK, other.pending(), answer)).hasMessageContaining("state parameter");
        assertThatThrownBy(() -> gateway.finish(BACK, other.pending(), swapped)).hasMessageContaining("invalid_grant");
        assertThat(gateway.finish(BACK, start.pending(), answer).name()).isEqualTo("vera");
        assertThatThrownBy(() -> gateway.finish(BACK, start.pending(), answer)).hasMessageContaining("invalid_grant");
    }

    @Test
    void tellsWhyTheProviderRefusedInOneLineWithoutSecrets() throws Exception {
        Start start = gateway.begin(BACK, false);
        Map<String, String> answer = logIn(start);
        answer.putAll(Map.of("error", "access_denied", "error_description", "not\nassigned"));
        assertThatThrownBy(() -> gateway.finish(BACK, start.pending(), answer))
                .hasMessageEndingWith("access_denied: not assigned");
        answer.put("iss", "https://other.example");
        assertThatThrownBy(() -> gateway.finish(BACK, start.pending(), answer)).hasMessageContaining("not come from");

        Files.writeString(provider.secretFile(), "outdated");
        assertThatThrownBy(this::signIn).hasMessage("the provider rejected the code or this client: invalid_client");
    }

    @Test
    void refusesIdTokensThatAreNotForThisSignIn() {
        assertRefused("another sign-in", token -> token.claim("nonce", "other"));
        assertRefused("another sign-in", token -> token.claim("nonce", null));
        assertRefused("aud", token -> token.audience("other"));
        assertRefused("a client other than", token -> token.audience(List.of(CLIENT, "other")));
        assertRefused("a client other than", token -> token.claim("azp", "other"));
        assertRefused("iss", token -> token.issuer("https://other.example"));
        assertRefused(
                "Expired", token -> token.expirationTime(Date.from(Instant.now().minusSeconds(120))));
        assertRefused("sub", token -> token.subject(null));
        assertRefused("has no user name", token -> token.claim("preferred_username", "vera\nroot"));
    }

    @Test
    void aRefreshBringsThePresentGroupsUntilThePersonIsGone() throws Exception {
        String first = signIn().refreshToken();
        provider.user("vera", "right", "staff");

        Refreshed fresh = anotherGateway().refresh(first).orElseThrow();

        assertThat(fresh.name()).contains("vera");
        assertThat(fresh.groups()).containsExactly("staff");
        String next = gateway.refresh(fresh.refreshToken()).orElseThrow().refreshToken();
        provider.remove("vera");
        assertThat(gateway.refresh(next)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void aRefusedGrantEndsTheSignInWithAnyClientError(int status) throws Exception {
        provider.refuseRefreshesWith(status);

        assertThat(gateway.refresh("revoked")).isEmpty();
    }

    @Test
    void needsNoAccessToken() throws Exception {
        provider.issueNoAccessTokens();

        assertThat(gateway.refresh(signIn().refreshToken())).isPresent();
    }

    @Test
    void signsOutWithoutAnIdToken() {
        assertThat(TestProvider.fields(
                        gateway.signOut(Optional.empty(), BACK).orElseThrow().getRawQuery()))
                .isEqualTo(Map.of("client_id", CLIENT, "post_logout_redirect_uri", BACK.toString()));
    }

    @Test
    void anEmptyCodeIsRefused() throws Exception {
        Start start = gateway.begin(BACK, false);
        Map<String, String> answer = logIn(start);
        answer.put("code", "");

        assertThatThrownBy(() -> gateway.finish(BACK, start.pending(), answer))
                .hasMessage("the provider refused the sign-in: no reason given");
    }

    @Test
    void warnsOfAProviderThatIssuesNoRefreshToken() throws Exception {
        signIn();
        assertThat(gateway.weaknesses()).isEmpty();

        provider.issueNoRefreshTokens();
        signIn();

        assertThat(gateway.weaknesses()).singleElement().asString().contains("no refresh token");
    }

    @Test
    void asksForOfflineAccessWhereTheProviderListsIt() throws Exception {
        assertThat(gateway.begin(BACK, false).location()).hasParameter("scope", "openid profile");

        provider.listScopes("openid", "offline_access");

        assertThat(anotherGateway().begin(BACK, false).location())
                .hasParameter("scope", "openid profile offline_access");
    }

    @Test
    void aPrivateAccountWithTheCompanysAddressIsRefused() throws Exception {
        hostedDomains = List.of("corp.example");
        gateway = anotherGateway();

        assertRefused("hosted-domains", token -> token);
        assertRefused("hosted-domains", token -> token.claim("hd", "other.example"));
        provider.changeIdTokens(token -> token.claim("hd", "Corp.example"));
        assertThat(signIn().name()).isEqualTo("vera");
    }

    @Test
    void aWrongClientSecretSaysNothingAboutThePerson() throws Exception {
        String token = signIn().refreshToken();
        Files.writeString(provider.secretFile(), "outdated");

        assertThatThrownBy(() -> gateway.refresh(token))
                .isInstanceOf(TokenException.class)
                .hasMessageNotContaining(token);
    }

    @Test
    void followsANewKeyAtOnceIfTheProviderPublishesIt() throws Exception {
        signIn();
        provider.signWithNewKey(true);
        assertThat(signIn().name()).isEqualTo("vera");
        provider.signWithNewKey(false);
        assertThatThrownBy(this::signIn).hasMessageContaining("not signed by a key of " + provider.issuer());
    }

    @Test
    void asksUserInfoForWhatTheIdTokenLacks() throws Exception {
        provider.changeIdTokens(token -> token.claim("groups", null).claim("preferred_username", null));
        assertThat(signIn())
                .extracting(SignedIn::name, SignedIn::groups)
                .containsExactly("vera", List.of("sales", "staff"));

        assertRefused("UserInfo subject", token -> token.claim("groups", null).subject("id-of-otto"));
    }

    @Test
    void namesTheOptionForAProviderThatRefusesUserInfo() throws Exception {
        provider.refuseUserInfo();
        assertRefused("set sign-in.oidc.userinfo to false", token -> token.claim("groups", null));

        gateway = client(tokens(provider, CLIENT, USER_CLAIM), List.of(), false, Optional.empty());
        assertThat(signIn().groupsUnknown()).isTrue();
    }

    @Test
    void namesTheAlgorithmOfAProviderThatSignsWithTheClientSecret() {
        provider.signWithSecret();
        assertRefused("signed with HS256", token -> token);
    }

    @Test
    void refusesAnEmailAddressThatIsNotVerified() throws Exception {
        gateway = client(tokens(provider, CLIENT, "email"), List.of("corp.example"), true, Optional.empty());
        String email = "vera@corp.example";

        for (Object no : List.of(false, "false")) {
            assertRefused("email_verified", token -> token.claim("email", email).claim("email_verified", no));
        }
        provider.changeIdTokens(token -> token.claim("email", email).claim("email_verified", "true"));
        assertThat(signIn().name()).isEqualTo(email);
    }

    @Test
    void refusesAPersonRatherThanLoseGroups() {
        assertRefused("too many", token -> token.claim("groups", null).claim("_claim_names", Map.of("groups", "src1")));
        assertRefused(
                "at most 1024 groups",
                token -> token.claim(
                        "groups",
                        IntStream.range(0, 1025).mapToObj(i -> "g" + i).toList()));
    }

    @Test
    void startsWhileTheProviderIsDownAndSaysSoAtEachSignIn() throws Exception {
        provider.close();
        OidcClient started = anotherGateway();

        assertThatThrownBy(() -> started.begin(BACK, false))
                .isInstanceOfSatisfying(
                        TokenException.class, e -> assertThat(e.isTemporary()).isTrue())
                .hasMessageContaining("cannot be reached");
        assertThat(started.signOut(Optional.empty(), BACK)).isEmpty();
    }

    @Test
    void tellsOfARejectedClientAndAProviderThatIsDown() throws Exception {
        assertThat(gateway.problem()).isEmpty();

        Files.writeString(provider.secretFile(), "outdated");
        assertThatThrownBy(this::signIn).hasMessageContaining("invalid_client");
        assertThat(gateway.problem()).get().asString().contains("rejects the client");

        provider.close();
        assertThat(gateway.problem()).get().asString().contains("cannot use the provider");
    }
}
