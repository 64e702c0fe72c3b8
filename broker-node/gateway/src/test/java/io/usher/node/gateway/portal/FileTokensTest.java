package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import com.google.common.net.InetAddresses;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.gateway.portal.tunnel.TunnelTarget;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.ReportLogonResponse;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Downloads .rdp files from one gateway, and shows their tokens to another. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class FileTokensTest {
    private static final InetAddress HERE = InetAddresses.forString("127.0.0.1");
    private static final String TOKEN_LINE = "gatewayaccesstoken:s:";

    private final Vertx vertx = Vertx.vertx();
    private PortalFixture portal;
    private SiteClient brokers;
    private FileTokens other;
    private String cookie;
    private volatile Duration later = Duration.ZERO;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        portal = new PortalFixture(folder);
        brokers = SiteClient.to(portal.site.address()).build();
        other = newGateway();
    }

    private FileTokens newGateway() {
        return new FileTokens(
                new Assigner(
                        brokers,
                        "other",
                        SessionReachability.ALWAYS,
                        new LogonReports(brokers, new PrometheusRegistry())),
                new AccountChecks(
                        vertx,
                        brokers,
                        () -> SignInMethods.NONE,
                        () -> CompletableFuture.completedFuture(Set.of(SignIn.Method.METHOD_HOST_ACCOUNT))),
                new ScreenLocks(brokers, new SignOuts(vertx, brokers)),
                () -> Instant.now().plus(later));
    }

    @BeforeEach
    void signIn() throws Exception {
        later = Duration.ZERO;
        portal.site.lock.set(GetScreenLockResponse.getDefaultInstance());
        portal.site.session.set(Session.getDefaultInstance());
        cookie = portal.cookieOf("alice");
    }

    @AfterAll
    void stop() throws IOException {
        vertx.close().await();
        brokers.close();
        portal.close();
    }

    @Test
    void aFileLeadsThroughThePortalAndHoldsNeitherTicketNorSignIn() throws Exception {
        String file = download().getString("file");

        assertThat(file.lines())
                .containsExactly(
                        "full address:s:h1",
                        "username:s:alice",
                        "gatewayhostname:s:127.0.0.1:" + portal.port,
                        "gatewayusagemethod:i:1",
                        "gatewayprofileusagemethod:i:1",
                        "gatewaycredentialssource:i:5",
                        TOKEN_LINE + tokenIn(file));
        assertThat(file).doesNotContain(signInToken().substring(SignInToken.PREFIX.length()));
    }

    @Test
    void aTunnelTriesThreeHostsAtMostAndOnlyAfterItsSessionWasReleased() throws Exception {
        TunnelTarget first = admit(token(), HERE);
        assertThat(failOver(first)).isEmpty();

        portal.site.verdict.set(
                Optional.of(ReportLogonResponse.newBuilder().setReleased(true).build()));
        TunnelTarget third = failOver(failOver(first).orElseThrow()).orElseThrow();

        assertThat(failOver(third)).isEmpty();
        assertThat(portal.site.reports).hasSize(4);
    }

    private static Optional<TunnelTarget> failOver(TunnelTarget target) {
        return target.fallback()
                .apply(new ConnectException("refused"))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aFileFromBeforeAScreenLockOpensNothingAndItsSignInEnds() throws Exception {
        String token = token();
        admit(token, HERE);

        portal.site.lockScreenAt(1);

        assertThat(refusal(token, HERE)).isEqualTo("screen_locked");
        assertThat(portal.site.signIns).doesNotContainKey(signInToken());
    }

    @Test
    void eachTunnelGetsAnAssignmentUnderTheSignIn() throws Exception {
        String token = token();
        portal.site.assignments.clear();

        TunnelTarget target = admit(token, HERE);
        admit(token, HERE);

        assertThat(target.addresses()).containsExactly(Address.parse("127.0.0.1:" + portal.host.getLocalPort()));
        assertThat(target.ticket()).isEqualTo(FakeSite.TICKET);
        assertThat(portal.site.assignments).hasSize(2);
        assertThat(portal.site.assignments.get(1).toBuilder().clearRequestId().build())
                .isEqualTo(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .addGroups("staff")
                        .setSignInToken(signInToken())
                        .setResource("resources/office")
                        .setSession("sessions/s-1-0")
                        .setClientAddress("127.0.0.1")
                        .setGateway("other")
                        .build());
    }

    @Test
    void aTokenServesOneAddressForSomeMinutes() throws Exception {
        String token = token();

        assertThat(refusal(token, InetAddresses.forString("192.0.2.7"))).isEqualTo("other_address");
        later = FileTokens.LIFETIME.minusMinutes(1);
        admit(token, HERE);
        later = FileTokens.LIFETIME;
        assertThat(refusal(token, HERE)).isEqualTo("file_expired");
    }

    @Test
    void aUsedTokenReturnsToItsSessionAtAnyGatewayUntilTheSignOut() throws Exception {
        String token = usedToken();

        for (Duration age : List.of(Duration.ZERO, Duration.ofHours(8))) {
            later = age;
            admit(token, HERE);
            assertThat(lastRequest().getSession()).isEqualTo("sessions/s-2-0");
            assertThat(lastRequest().getReconnect()).isTrue();
            changeSession(session -> session.setRequestId(lastRequest().getRequestId()));
        }

        assertThat(refusal(token, InetAddresses.forString("192.0.2.7"))).isEqualTo("other_address");
        portal.send(portal.post("/api/sign-out", cookie, JsonObject.of()));
        assertThat(refusal(token, HERE)).isEqualTo("not_found");
    }

    @Test
    void aUsedTokenOpensNothingAfterTheLogOff() throws Exception {
        String token = usedToken();

        changeSession(session -> session.setState(Session.State.STATE_ENDED));

        assertThat(refusal(token, HERE)).isEqualTo("file_expired");
    }

    @Test
    void aTokenWhoseLogonFailedCountsAsUnused() throws Exception {
        String token = usedToken();

        changeSession(Session.Builder::clearHostKey);

        admit(token, HERE);
        assertThat(lastRequest().getSession()).isEmpty();
        later = FileTokens.LIFETIME;
        assertThat(refusal(token, HERE)).isEqualTo("file_expired");
    }

    @Test
    void anExpiredTokenDoesNotTakeItsSessionBackFromAnotherFile() throws Exception {
        String token = usedToken();

        admit(token(), HERE);
        changeSession(session -> session.setRequestId(lastRequest().getRequestId()));

        later = FileTokens.LIFETIME;
        assertThat(refusal(token, HERE)).isEqualTo("file_expired");
    }

    @Test
    void aTokenOpensALimitedNumberOfTunnels() throws Exception {
        String token = token();
        for (int tunnel = 0; tunnel < FileTokens.MAX_TUNNELS; tunnel++) {
            admit(token, HERE);
        }

        assertThat(refusal(token, HERE)).isEqualTo("file_used_up");
    }

    @Test
    void anOpenTunnelEndsWithItsSignIn() throws Exception {
        TunnelTarget open = admit(token(), HERE);
        assertThat(open.mayStay().get().await()).isTrue();

        portal.send(portal.post("/api/sign-out", cookie, JsonObject.of()));

        assertThat(open.mayStay().get().await()).isFalse();
    }

    @Test
    void signingOutVoidsAToken() throws Exception {
        String token = token();

        portal.send(portal.post("/api/sign-out", cookie, JsonObject.of()));

        assertThat(refusal(token, HERE)).isEqualTo("not_found");
    }

    @Test
    void refusesTokensThatNoPortalHasIssued() throws Exception {
        String token = token();
        String hash = SignInToken.sha256(signInToken());
        // All that the site's state has of a sign-in.
        Seal ofState = new Seal(hash, aliceSignIn().getSalt().toByteArray());
        String forged = ofState.close(Seal.Purpose.RDP_FILE, JsonObject.of("token", SignInToken.create()));

        for (String bad : List.of("", hash, token.substring(0, 200), token + "A".repeat(500), hash + "." + forged)) {
            assertThat(refusal(bad, HERE)).isEqualTo("bad_token");
        }
    }

    @Test
    void theLongestTokenHasFewerThan512Characters() {
        InetAddress client = InetAddresses.forString("2001:db8:1111:2222:3333:4444:5555:6666");
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setResource("resources/" + "r".repeat(63))
                .setClientOs("ChromeOS")
                .setSession("sessions/s-" + Long.MAX_VALUE + "-" + Integer.MAX_VALUE)
                .build();

        String token = other.issue(
                new Visitor(signInToken(), aliceSignIn(), SignInSecrets.NONE), client, request, request.getSession());

        assertThat(token).hasSizeLessThan(512);
        assertThat(admit(token, client).ticket()).isEqualTo(FakeSite.TICKET);
    }

    @Test
    void anAdministratorCanHaveFilesLeadToTheHost(@TempDir Path folder) throws Exception {
        try (PortalFixture direct = new PortalFixture(folder, tls -> "portal.rdp-files: direct")) {
            JsonObject office = JsonObject.of("resource", "office");

            assertThat(direct.send(direct.post("/api/rdp-file", direct.cookieOf("alice"), office))
                            .body())
                    .contains("loadbalanceinfo:s:" + FakeSite.TICKET)
                    .doesNotContain("gateway");
        }
    }

    @Test
    void aNameBeyondAsciiIsSavedAsUtf16() throws Exception {
        cookie = portal.cookieOf("jürgen");

        assertThat(Base64.getDecoder().decode(download().getString("bytes")))
                .startsWith(0xFF, 0xFE)
                .asString(StandardCharsets.UTF_16)
                .contains("username:s:jürgen\r\n");
    }

    /** Returns a token that has opened a new desktop through a gateway that is gone. */
    private String usedToken() throws IOException, InterruptedException {
        String answer = portal.send(portal.post("/api/rdp-file", cookie, JsonObject.of("resource", "office")))
                .body();
        String token = tokenIn(new JsonObject(answer).getString("file"));
        admit(token, HERE);
        changeSession(session -> session.setName("sessions/s-2-0")
                .setState(Session.State.STATE_ACTIVE)
                .setHostKey("10")
                .addRunningResources("resources/office")
                .setRequestId(lastRequest().getRequestId()));
        other = newGateway();
        return token;
    }

    private void changeSession(UnaryOperator<Session.Builder> change) {
        portal.site.session.updateAndGet(
                session -> change.apply(session.toBuilder()).build());
    }

    private AssignSessionRequest lastRequest() {
        return portal.site.assignments.get(portal.site.assignments.size() - 1);
    }

    private JsonObject download() throws IOException, InterruptedException {
        JsonObject request = JsonObject.of("resource", "office", "session", "sessions/s-1-0");
        return new JsonObject(
                portal.send(portal.post("/api/rdp-file", cookie, request)).body());
    }

    private String token() throws IOException, InterruptedException {
        return tokenIn(download().getString("file"));
    }

    private static String tokenIn(String file) {
        return file.substring(file.indexOf(TOKEN_LINE) + TOKEN_LINE.length()).strip();
    }

    private String signInToken() {
        return cookie.substring(cookie.indexOf('=') + 1, cookie.indexOf('.'));
    }

    private SignIn aliceSignIn() {
        return Objects.requireNonNull(portal.site.signIns.get(signInToken()));
    }

    private TunnelTarget admit(String token, InetAddress client) {
        return other.admit(token, client)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private String refusal(String token, InetAddress client) {
        return ((RelayException) Throwables.getRootCause(catchThrowable(() -> admit(token, client))))
                .reason()
                .code();
    }
}
