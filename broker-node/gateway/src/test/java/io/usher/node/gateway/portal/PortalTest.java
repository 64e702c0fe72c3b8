package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.usher.proto.v1.Branding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The portal as browsers, pages of other sites and strangers meet it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PortalTest {
    private static final JsonObject NOTHING = JsonObject.of();

    private PortalFixture portal;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        portal = new PortalFixture(folder);
    }

    @AfterAll
    void stop() throws IOException {
        portal.close();
    }

    @Test
    void theCookieIsForThisHostAloneAndShowsNothingOfThePassword() throws Exception {
        String header = portal.signIn("alice", FakeSite.PASSWORD).headers().allValues("set-cookie").stream()
                .filter(cookie -> !cookie.startsWith("__Host-usher-browser="))
                .findFirst()
                .orElseThrow();

        assertThat(header)
                .startsWith("__Host-usher=")
                .containsIgnoringCase("; Secure")
                .containsIgnoringCase("; HttpOnly")
                .contains("; SameSite=Strict")
                .doesNotContain("Expires", "Max-Age");
        byte[] sealed = Base64.getUrlDecoder().decode(header.substring(header.indexOf('.') + 1, header.indexOf(';')));
        assertThat(new String(sealed, StandardCharsets.ISO_8859_1)).doesNotContain("correct");
    }

    @Test
    void theBrokersGetTheUsersGroupsAndTheBrowsersAddress() throws Exception {
        portal.launch(portal.cookieOf("dora"));

        assertThat(portal.site.assignments).anySatisfy(request -> {
            assertThat(request.getUser()).isEqualTo("dora");
            assertThat(request.getGroupsList()).containsExactly("staff");
            assertThat(request.getClientAddress()).isEqualTo("127.0.0.1");
        });
    }

    @Test
    void aCopyOfTheCookieIsWorthNothingAfterSigningOut() throws Exception {
        String cookie = portal.cookieOf("alice");
        assertThat(status(portal.post("/api/tiles", cookie, NOTHING))).isEqualTo(200);

        portal.send(portal.post("/api/sign-out", cookie, NOTHING));

        assertThat(status(portal.post("/api/tiles", cookie, NOTHING))).isEqualTo(401);
    }

    @Test
    void aSignOutWithoutBrokersCountsAtOnceAndReachesThemLater() throws Exception {
        String cookie = portal.cookieOf("alice");
        portal.site.isDown.set(true);
        try {
            HttpResponse<String> response = portal.send(portal.post("/api/sign-out", cookie, NOTHING));

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(PortalFixture.cookie(response, "usher")).isEqualTo("__Host-usher=");
            assertThat(status(portal.post("/api/tiles", cookie, NOTHING))).isEqualTo(401);
        } finally {
            portal.site.isDown.set(false);
        }
        awaitEnd(cookie);
    }

    @Test
    void aPageThatCouldNotReachTheGatewayHasSignedOutUntilTheNextSignIn() throws Exception {
        String cookie = portal.cookieOf("alice");
        String marked = cookie + "; __Host-usher-signed-out=1";

        assertThat(status(portal.post("/api/tiles", marked, NOTHING))).isEqualTo(401);
        assertThat(portal.send(portal.post("/api/visitor", marked, NOTHING)).body())
                .doesNotContain("alice");
        awaitEnd(cookie);

        HttpResponse<String> next = portal.send(
                portal.post("/api/sign-in", marked, JsonObject.of("user", "bob", "password", FakeSite.PASSWORD)));
        assertThat(PortalFixture.cookie(next, "usher-signed-out")).endsWith("=");
        assertThat(status(portal.post("/api/tiles", PortalFixture.cookie(next, "usher"), NOTHING)))
                .isEqualTo(200);
    }

    private void awaitEnd(String cookie) {
        await().atMost(Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS))
                .untilAsserted(() -> assertThat(portal.site.signIns.keySet()).noneMatch(cookie::contains));
    }

    @Test
    void aPersonsTokenIsNoLinkThatWouldSignAnotherBrowserIn() throws Exception {
        String token = portal.cookieOf("mallory").replaceAll(".*=|\\..*", "");

        assertThat(portal.send(portal.post("/api/sign-in-link", "a=b", JsonObject.of("token", token)))
                        .body())
                .contains("link_ended");
    }

    @Test
    void requestsOfOtherPagesAreRefusedThoughTheyHaveTheCookie() throws Exception {
        String cookie = portal.cookieOf("alice");
        for (String path : List.of("/api/sign-out", "/api/launch", "/console/usher.v1.PoolService/DeletePool")) {
            assertThat(status(portal.post(path, cookie, NOTHING).setHeader("origin", "https://127.0.0.1:1")))
                    .isEqualTo(403);
            assertThat(status(portal.post(path, cookie, NOTHING).setHeader("content-type", "text/plain")))
                    .isEqualTo(415);
        }
        assertThat(status(portal.request("/desktop.html?resource=office").header("sec-fetch-site", "cross-site")))
                .isEqualTo(302);
        assertThat(status(portal.post("/api/tiles", cookie, NOTHING))).isEqualTo(200);
    }

    @Test
    void aLaunchIsWorthNothingToAnotherSignIn() throws Exception {
        JsonObject ofAlice = JsonObject.of("launch", portal.launch(portal.cookieOf("alice")));

        assertThat(status(portal.post("/api/launch-state", portal.cookieOf("bob"), ofAlice)))
                .isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"EnrollmentService/RenewCertificate", "LogonService/PrepareLogon", "SignInService/GetSignIn"})
    void theConsoleMakesNoCallThatCouldBorrowTheGatewaysIdentity(String method) throws Exception {
        assertThat(status(portal.post("/console/usher.v1." + method, portal.cookieOf("alice"), NOTHING)))
                .isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"user\": 7}", "{\"user\": \"a\", \"password\": secret}", "null"})
    void nonsenseIsRefusedAndNotRepeated(String body) throws Exception {
        HttpResponse<String> answer = portal.send(
                portal.post("/api/sign-in", "a=b", NOTHING).POST(HttpRequest.BodyPublishers.ofString(body)));

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("expected").doesNotContain("secret");
    }

    @Test
    void aHugeRequestIsRefused() throws Exception {
        assertThat(portal.signIn("alice", "x".repeat(129 << 10)).statusCode()).isEqualTo(413);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/../Portal.class", "/%2e%2e/Portal.class", "/console/../../logback.xml", "/texts/", "/x.js"})
    void nothingButThePagesIsServed(String path) throws Exception {
        assertThat(status(portal.request(path))).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/desktop.html", "/console/", "/rdp/iron-remote-desktop.js"})
    void pagesAreConfinedAndComeOnlyWhenTheyHaveChanged(String path) throws Exception {
        HttpResponse<String> page = portal.send(portal.request(path));

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
                .contains("default-src 'self'", "frame-ancestors 'none'");
        assertThat(page.headers().firstValue("strict-transport-security")).contains("max-age=31536000");
        String etag = page.headers().firstValue("etag").orElseThrow();
        assertThat(status(portal.request(path).header("if-none-match", etag))).isEqualTo(304);
    }

    @Test
    void browsersKeepOnlyTheFilesOfThisReleaseWithoutAsking() throws Exception {
        String page = portal.send(portal.request("/desktop.html")).body();
        List<String> files = Pattern.compile("v/[0-9a-f]{16}/[^\"#]+")
                .matcher(page)
                .results()
                .map(file -> "/" + file.group())
                .toList();

        assertThat(files).anyMatch(file -> file.endsWith("/desktop.js"));
        for (String file : files) {
            assertThat(caching(file)).as(file).contains("immutable");
        }
        assertThat(caching("/v/0123456789abcdef/desktop.js")).isEqualTo("no-cache");
    }

    private String caching(String path) throws Exception {
        return portal.send(portal.request(path))
                .headers()
                .firstValue("cache-control")
                .orElseThrow();
    }

    @Test
    void anRdpClientAtTheSamePortIsPassedOnToItsHost() throws Exception {
        String cookie = "Cookie: mstshash=carl\r\n";
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), portal.port)) {
            int length = 11 + cookie.length() + 8;
            client.getOutputStream()
                    .write(new byte[] {3, 0, 0, (byte) length, (byte) (length - 5), -32, 0, 0, 0, 0, 0});
            client.getOutputStream().write(cookie.getBytes(StandardCharsets.US_ASCII));
            client.getOutputStream().write(new byte[] {1, 0, 8, 0, 1, 0, 0, 0});

            try (Socket door = portal.host.accept()) {
                byte[] first = door.getInputStream().readNBytes(11 + FakeSite.TICKET.length());
                assertThat(new String(first, StandardCharsets.ISO_8859_1)).endsWith(FakeSite.TICKET);
            }
        }
    }

    @Test
    void theHealthCheckFailsWhileNoBrokerServes() {
        Duration timeout = Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS);
        portal.site.isDown.set(true);
        try {
            await().atMost(timeout).until(() -> status(portal.request("/healthz")) == 503);
        } finally {
            portal.site.isDown.set(false);
        }
        await().atMost(timeout).until(() -> status(portal.request("/healthz")) == 200);
    }

    @Test
    void theBrandingIsCachedAndOutlastsTheBrokers() throws Exception {
        Duration timeout = Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS);
        await().atMost(timeout).until(() -> "".equals(siteName()));

        AtomicInteger reads = new AtomicInteger();
        portal.site.branding.set(() -> {
            reads.incrementAndGet();
            return Branding.newBuilder().setTitle("Acme").build();
        });
        await().atMost(timeout).until(() -> "Acme".equals(siteName()));
        for (int visitor = 0; visitor < 20; visitor++) {
            assertThat(siteName()).isEqualTo("Acme");
        }
        assertThat(reads).hasValueLessThan(20);

        AtomicBoolean wasAsked = new AtomicBoolean();
        portal.site.branding.set(() -> {
            wasAsked.set(true);
            throw Status.UNAVAILABLE.asRuntimeException();
        });
        await().atMost(timeout).until(() -> {
            assertThat(siteName()).isEqualTo("Acme");
            return wasAsked.get();
        });
    }

    private String siteName() throws IOException, InterruptedException {
        return new JsonObject(portal.send(portal.post("/api/branding", "a=b", NOTHING))
                        .body())
                .getString("name");
    }

    private int status(HttpRequest.Builder request) throws IOException, InterruptedException {
        return portal.send(request).statusCode();
    }
}
