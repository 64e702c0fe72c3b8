package io.usher.node.gateway.portal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.core.command.Command;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.ReportInventory;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.gateway.portal.RawRequest.Response;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.VerifySecondFactorRequest;
import io.usher.testing.FreePorts;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls every route of the portal as every kind of caller, and compares the results with {@code routes.txt}. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class RouteMatrixTest {
    /** Exempt from the second factor. */
    private static final String OFFICE = "10.0.0.1";

    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nRDG-Connection-Id: 1";

    private final AtomicInteger accounts = new AtomicInteger();
    private MemorySite site;
    private Portal portal;
    private String watchedSession;
    private String removedCookie;

    private enum Identity {
        NOBODY,
        PASSWORD_ONLY,
        /** An administrator whose provider has been removed since. */
        REMOVED,
        /** A user whose sign-in is valid at the site, but has a method that this gateway lacks. */
        FOREIGN,
        USER,
        OPERATOR,
        ADMIN
    }

    /** @param sample the request line, and for the console a body */
    record Row(String route, List<String> results, String sizes, String time, List<String> sample) {
        String line() {
            return sample.isEmpty() ? route : sample.get(0);
        }

        boolean isUpgrade() {
            return time.endsWith("+");
        }

        @Override
        public String toString() {
            return line();
        }
    }

    static List<Row> rows() throws IOException {
        return Resources.readLines(Resources.getResource(RouteMatrixTest.class, "routes.txt"), UTF_8).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" {2,}")))
                .map(cells -> new Row(
                        cells.get(0), cells.subList(1, 8), cells.get(8), cells.get(9), cells.subList(10, cells.size())))
                .toList();
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        site = new MemorySite(folder);
        site.broker.usher("security update --second-factor=required --second-factor-exempt=10.0.0.0/8");
        site.broker.usher("role grant operator user:operator*");
        site.broker.usher("role grant admin user:admin*");
        site.broker.usher("pool create empty");
        site.broker.usher("resource create full --pool=empty");
        site.broker.usher("site config set --skip-test --allow-lockout sign-in.oidc.issuer=http://127.0.0.1:1"
                + " sign-in.oidc.client-id=x");
        removedCookie = signIn(Identity.ADMIN, SignIn.Method.METHOD_OPENID_CONNECT);
        site.broker.usher("site config unset sign-in.oidc --allow-lockout --skip-test");
        watchedSession = site.openShareableDesktop();
        portal = open(Portal.REQUEST_TIMEOUT);
    }

    private Portal open(Duration requestTimeout) throws IOException {
        PrometheusRegistry metrics = new PrometheusRegistry();
        SiteFollower follower = new SiteFollower(site.client, "g1");
        return Portal.open(
                site.gateway("portal: {listen: '127.0.0.1:" + FreePorts.next(1) + "'}")
                        .portal()
                        .orElseThrow(),
                follower,
                new Assigner(site.client, "g1", SessionReachability.ALWAYS, new LogonReports(site.client, metrics)),
                metrics,
                requestTimeout);
    }

    @AfterAll
    void stop() {
        portal.close();
        site.close();
    }

    @Test
    void everyRouteHasARow() throws IOException {
        assertThat(portal.routes())
                .map(RouteMatrixTest::name)
                .containsExactlyInAnyOrderElementsOf(
                        rows().stream().map(Row::route).distinct().toList());
    }

    private static String name(Route route) {
        String methods = route.methods() == null
                ? "*"
                : route.methods().stream().map(HttpMethod::name).sorted().collect(Collectors.joining(","));
        return methods + " " + Objects.requireNonNullElse(route.getName(), "*");
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachCallerGetsItsResultAndWritesOnlyWhereItMay(Row row) throws Exception {
        List<String> results = new ArrayList<>();
        for (Identity identity : Identity.values()) {
            String cookie = signIn(identity);
            String body = row.sample().size() > 1
                    ? row.sample().get(1)
                    : everyField(row, cookie).encode();
            site.broker.written().clear();
            Response response = row.isUpgrade()
                    ? call(row.line(), cookie + "\r\n" + UPGRADE, "")
                    : call(row.line(), cookie, row.line().startsWith("POST") ? body : "");
            boolean hasWritten = !site.broker.written().stream().allMatch(RouteMatrixTest::isPeriodic);
            site.host.endSharing();
            results.add(response.status() + (hasWritten ? "w" : ""));
        }

        assertThat(results).as(row.line()).isEqualTo(row.results());
    }

    /** Failed sign-ins are written in batches, at a rate that FailureBatchesTest checks. */
    private static boolean isPeriodic(Command command) {
        return command instanceof ReportInventory || command instanceof RecordSignInFailures;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aBodyHasItsSizeLimit(Row row) throws Exception {
        assertThat(row.sizes().equals("-")).isNotEqualTo(row.line().startsWith("POST"));
        if (row.sizes().equals("-")) {
            return;
        }
        List<Integer> limits = Splitter.on('/')
                .splitToStream(row.sizes())
                .map(size -> Integer.parseInt(size) << 10)
                .toList();
        for (Identity identity : List.of(Identity.NOBODY, Identity.PASSWORD_ONLY, Identity.USER)) {
            String cookie = signIn(identity);
            String largest = "{}" + " ".repeat(limits.get(identity == Identity.USER ? 1 : 0) - 2);

            assertThat(call(row.line(), cookie, largest + " ").status()).isEqualTo(413);
            try (RawRequest chunked = new RawRequest(portal, row.line(), cookie, "Transfer-Encoding: chunked")) {
                chunked.send("fffff\r\n" + largest + " ");
                assertThat(chunked.response().status()).isEqualTo(413);
            }
            assertThat(call(row.line(), cookie, largest).status())
                    .isNotEqualTo(413)
                    .isLessThan(500);
        }
    }

    @Test
    void theHeartbeatTakesOnlyTinyFrames() throws Exception {
        try (RawRequest socket = new RawRequest(portal, "GET /api/heartbeat", UPGRADE)) {
            assertThat(socket.response().status()).isEqualTo(101);

            assertThat(socket.exchange("818000000000")).as("a text").isEqualTo(0x81);
            assertThat(socket.exchange("81fe010000000000"))
                    .as("a close frame after the header of 256 bytes")
                    .isEqualTo(0x88);
        }
    }

    @Test
    void aRequestThatNeverEndsIsClosedAtEveryRoute() throws Exception {
        Map<String, RawRequest> slow = new HashMap<>();
        try (Portal hurried = open(Duration.ofSeconds(1))) {
            for (Row row : rows()) {
                assertThat(row.time()).startsWith(Portal.REQUEST_TIMEOUT.toSeconds() + "s");
                slow.put(row.line(), new RawRequest(hurried, row.line(), "Content-Length: 10000"));
            }

            await().atMost(Duration.ofSeconds(45))
                    .untilAsserted(() -> assertThat(Maps.filterValues(slow, RawRequest::trickle)
                                    .keySet()
                                    .toArray())
                            .isEmpty());
        } finally {
            for (RawRequest request : slow.values()) {
                request.close();
            }
        }
    }

    /** Returns the header with the cookie of a new account, which no earlier request has affected. */
    private String signIn(Identity identity) {
        return switch (identity) {
            case NOBODY -> cookie(SignInToken.create());
            case REMOVED -> removedCookie;
            case FOREIGN -> signIn(identity, SignIn.Method.METHOD_HOST_ACCOUNT);
            default -> signIn(identity, SignIn.Method.METHOD_DIRECTORY);
        };
    }

    private String signIn(Identity identity, SignIn.Method method) {
        String user = identity.name().toLowerCase(Locale.ROOT) + accounts.incrementAndGet();
        String token = SignInToken.create();
        var request = CreateSignInRequest.newBuilder()
                .setToken(token)
                .setSignIn(SignIn.newBuilder().setUser(user).setMethod(method))
                .build();
        assertThatThrownBy(() -> site.client.call(SignInServiceGrpc.getCreateSignInMethod(), request))
                .hasMessageContaining("second factor");
        if (identity != Identity.PASSWORD_ONLY) {
            site.client.call(
                    SecondFactorServiceGrpc.getVerifySecondFactorMethod(),
                    VerifySecondFactorRequest.newBuilder()
                            .setClient(FactorClient.newBuilder().setToken(token).setAddress(OFFICE))
                            .build());
        }
        return cookie(token);
    }

    private static String cookie(String token) {
        return "Cookie: usher=" + token + ".x";
    }

    /** A body that any route can parse, with a real launch if the caller gets one, and otherwise with wrong values. */
    private JsonObject everyField(Row row, String cookie) throws IOException {
        JsonObject body = new JsonObject("""
                {"resource": "desk", "password": "wrong", "code": "000000", "place": "x",
                 "purpose": "enroll-totp", "reason": "timeout", "milliseconds": 1, "launch": "x", "message": "x"}""");
        // Another name each time, since wrong passwords are counted.
        body.put("user", "guest" + accounts.incrementAndGet());
        if (row.line().matches(".*/(launch|rdp-file)")) {
            return body;
        }
        if (row.line().endsWith("/wait")) {
            body.put("resource", "full");
        }
        Response launched = call("POST /api/launch", cookie, body.encode());
        body.put("session", "sessions/s-1-0")
                .put("token", SignInToken.create())
                .put("attempt", UUID.randomUUID().toString());
        if (launched.status() == 200) {
            body.mergeIn(new JsonObject(launched.body())).put("position", -1);
        }
        return row.line().endsWith("/shadow") ? body.put("session", watchedSession) : body;
    }

    private Response call(String line, String headers, String body) throws IOException {
        try (RawRequest request = new RawRequest(portal, line, headers, "Content-Length: " + body.length())) {
            request.send(body);
            return request.response();
        }
    }
}
