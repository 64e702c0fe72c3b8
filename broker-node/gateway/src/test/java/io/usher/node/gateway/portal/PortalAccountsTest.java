package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.usher.node.gateway.portal.AccountChecks.CheckCredential;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest.Outcome;
import io.usher.proto.v1.SignIn;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A portal with a directory, host accounts and a provider reports attempts, and checks accounts again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class PortalAccountsTest {
    private static final String BASE = MemoryDirectory.BASE;
    private static final Duration TIMEOUT = Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS);

    private final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isProviderDown = new AtomicBoolean();
    private InMemoryDirectoryServer directory;
    private HttpServer provider;
    private PortalFixture portal;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("password"), "secret");
        portal = new PortalFixture(
                folder, tls -> """
                sign-in:
                  host-accounts: true
                  directory: {servers: ['%s'], ca: %s/ca.crt, base: %s, account: cn=usher, password-file: %s/password}
                  oidc: {issuer: '%s', client-id: usher}
                """.formatted(startDirectory(tls), folder, BASE, folder, startProvider()));
    }

    private String startDirectory(SSLContext tls) throws IOException {
        directory = MemoryDirectory.start(tls);
        return "ldaps://127.0.0.1:" + directory.getListenPort();
    }

    /** It only refreshes, and each token only once. */
    private String startProvider() throws IOException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        JsonObject key = JsonObject.of("kty", "RSA", "e", "AQAB", "n", "_".repeat(340) + "_w");
        provider.createContext(
                "/.well-known",
                call -> answer(
                        call,
                        200,
                        JsonObject.of(
                                "issuer", issuer, "jwks_uri", issuer + "/keys", "token_endpoint", issuer + "/token")));
        provider.createContext("/keys", call -> answer(call, 200, JsonObject.of("keys", List.of(key))));
        provider.createContext("/token", call -> {
            String token = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll(".*refresh_token=([^&]*).*", "$1");
            if (isProviderDown.get()) {
                answer(call, 503, JsonObject.of());
            } else if (refreshTokens.remove(token)) {
                refreshTokens.add(token + "I");
                answer(call, 200, JsonObject.of("refresh_token", token + "I"));
            } else {
                answer(call, 400, JsonObject.of("error", "invalid_grant"));
            }
        });
        provider.start();
        return issuer;
    }

    private static void answer(HttpExchange call, int status, JsonObject body) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(body.toBuffer().getBytes());
        }
    }

    @BeforeEach
    void forget() {
        portal.site.begun.clear();
        portal.site.finished.clear();
        portal.site.areAgentsAway.set(false);
        portal.site.areChecksDue.set(false);
    }

    @AfterAll
    void stop() throws IOException {
        portal.close();
        directory.shutDown(true);
        provider.stop(0);
    }

    @Test
    void aGuessAtTheDirectoryCountsUnderTheAccountWhileTheAgentsAreAway() throws Exception {
        addUser("Vera");
        portal.site.areAgentsAway.set(true);

        portal.signIn("CORP\\vera", "wrong");
        portal.signIn("my password", "wrong");

        assertThat(portal.site.finished)
                .extracting(
                        FinishSignInAttemptRequest::getOutcome,
                        FinishSignInAttemptRequest::getAccount,
                        FinishSignInAttemptRequest::getClientAddress)
                .containsExactly(
                        tuple(Outcome.OUTCOME_WRONG_PASSWORD, "Vera", "127.0.0.1"),
                        tuple(Outcome.OUTCOME_WRONG_PASSWORD, "", "127.0.0.1"));
    }

    @Test
    void theSitesRefusalHoldsEvenForTheRightPassword() throws Exception {
        HttpResponse<String> answer = portal.signIn(FakeSite.LOCKED, FakeSite.PASSWORD);

        assertThat(answer.statusCode()).isEqualTo(429);
        assertThat(answer.headers().firstValue("retry-after")).contains("90");
        assertThat(portal.site.finished).isEmpty();
    }

    @Test
    void aBrowserKeepsItsSecretAndShowsItAtTheNextAttempt() throws Exception {
        String cookie = PortalFixture.cookie(portal.signIn("hosted", FakeSite.PASSWORD), "usher-browser");

        HttpResponse<String> again = portal.send(
                portal.post("/api/sign-in", cookie, JsonObject.of("user", "another", "password", FakeSite.PASSWORD)));

        assertThat(cookie)
                .isEqualTo("__Host-usher-browser=" + portal.site.begun.get(1).getBrowserSecret());
        assertThat(again.headers().allValues("set-cookie")).anyMatch(set -> set.startsWith(cookie + "; Max-Age="));
        assertThat(portal.site.finished)
                .extracting(FinishSignInAttemptRequest::getOutcome)
                .containsOnly(Outcome.OUTCOME_ACCEPTED);
    }

    @Test
    void aHostGetsANewPasswordOnlyForTheUserWhomTheSiteHasLetPass() throws Exception {
        portal.site.newPasswords.clear();
        JsonObject change =
                JsonObject.of("user", FakeSite.EXPIRED, "password", FakeSite.PASSWORD, "newPassword", "new");

        String cookie = PortalFixture.cookie(portal.send(portal.post("/api/sign-in", "", change)), "usher");
        portal.send(portal.post("/api/sign-in", cookie, change.copy().put("user", "another")));
        HttpResponse<String> changed = portal.send(portal.post("/api/sign-in", cookie, change));

        assertThat(portal.site.newPasswords).containsExactly("", "", "new");
        assertThat(changed.statusCode()).isEqualTo(200);
    }

    @Test
    void aRefusalOfTheProviderIsReported() throws Exception {
        portal.send(portal.request("/oidc/callback?error=access_denied").header("cookie", "__Host-usher-pending=x"));

        assertThat(portal.site.finished)
                .extracting(FinishSignInAttemptRequest::getOutcome)
                .containsExactly(Outcome.OUTCOME_PROVIDER_REFUSED);
    }

    @Test
    void aSignInFollowsItsAccountInTheDirectory() throws Exception {
        String name = addUser("otto");
        String cookie = portal.cookieOf("otto");
        portal.site.areChecksDue.set(true);

        directory.add(new Entry("cn=sales," + BASE, new Attribute("cn", "sales"), new Attribute("member", name)));
        await().atMost(TIMEOUT)
                .until(() -> tiles(cookie) == 200
                        && portal.site.signIns.values().stream()
                                .anyMatch(signIn -> signIn.getGroupsList().contains("sales")));
        assertThat(portal.site.reads.get(portal.site.reads.size() - 1).getBackground())
                .isTrue();

        directory.modify(name, new Modification(ModificationType.ADD, "userAccountControl", "514"));
        await().atMost(TIMEOUT).until(() -> tiles(cookie) == 401);
        assertThat(portal.site.signIns.values())
                .noneMatch(signIn -> signIn.getUser().equals("otto"));
    }

    @Test
    void aSignInOutlivesAnOutageOfTheProviderButNotItsRefusal() throws Exception {
        String token = SignInToken.create();
        String cookie = "__Host-usher=" + token + ".";
        Seal seal = new Seal(token, new byte[0]);
        portal.site.signIns.put(
                token,
                SignIn.newBuilder()
                        .setUser("paul")
                        .addGroups("staff")
                        .setMethod(SignIn.Method.METHOD_OPENID_CONNECT)
                        .build());
        portal.site.areChecksDue.set(true);
        String foreign = new CheckCredential(
                        "unknown to this provider", "https://previous.example usher", Optional.empty())
                .close(seal);
        portal.site.credentials.put(token, foreign);
        assertThat(tiles(cookie)).as("after a change of the provider").isEqualTo(200);
        await().atMost(TIMEOUT).until(() -> !foreign.equals(portal.site.credentials.get(token)));

        // A stored sign-in may lack its provider.
        portal.site.credentials.put(token, seal.close(Seal.Purpose.CREDENTIAL, JsonObject.of("secret", "refresh-I")));
        refreshTokens.add("refresh-I");

        isProviderDown.set(true);
        assertThat(tiles(cookie)).isEqualTo(200);
        isProviderDown.set(false);
        for (String next : List.of("refresh-II", "refresh-III")) {
            assertThat(tiles(cookie)).isEqualTo(200);
            await().atMost(TIMEOUT)
                    .until(() -> seal.open(Seal.Purpose.CREDENTIAL, portal.site.credentials.getOrDefault(token, ""))
                            .orElseThrow()
                            .encode()
                            .contains(next));
        }
        assertThat(portal.site.signIns.values())
                .anyMatch(signIn -> signIn.getUser().equals("paul")
                        && signIn.getGroupsList().contains("staff"));

        refreshTokens.clear();
        await().atMost(TIMEOUT).until(() -> tiles(cookie) == 401);
    }

    private String addUser(String name) throws LDAPException {
        Entry entry = new Entry(
                "uid=" + name + "," + BASE,
                new Attribute("uid", name),
                new Attribute("userPassword", FakeSite.PASSWORD));
        directory.add(entry);
        return entry.getDN();
    }

    private int tiles(String cookie) throws IOException, InterruptedException {
        return portal.send(portal.post("/api/tiles", cookie, JsonObject.of())).statusCode();
    }
}
