package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.google.protobuf.Any;
import com.google.protobuf.TextFormat;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.protobuf.StatusProto;
import io.usher.node.gateway.portal.rdp.ChannelRules;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.Session;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages learn about running resources, and what the brokers are asked for. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LaunchRoutesTest {
    private static final String SESSION = "sessions/s-1-0";

    private PortalFixture portal;
    private String cookie;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        portal = new PortalFixture(folder);
        cookie = portal.cookieOf("alice");
    }

    @AfterAll
    void stop() throws IOException {
        portal.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | state: STATE_DISCONNECTED resource: 'resources/other' running_resources: 'resources/office'
            false | state: STATE_ACTIVE resource: 'resources/office' running_resources: 'resources/other'
            false | state: STATE_ACTIVE further_resources: 'resources/office'
            false | state: STATE_LOST running_resources: 'resources/office'
            """)
    void aTileRunsOnlyIfASessionReportsIt(boolean isRunning, String session) throws Exception {
        setSession(session);

        JsonObject tile = call("tiles", JsonObject.of()).getJsonArray("tiles").getJsonObject(0);

        assertThat(tile.getBoolean("running")).isEqualTo(isRunning);
        assertThat(tile.getString("session")).isEqualTo(isRunning ? SESSION : null);
    }

    @Test
    void aLostSessionHasATileBesideTheOneThatStartsANewSession() throws Exception {
        setSession("state: STATE_LOST running_resources: 'resources/office'");

        JsonObject tile = call("tiles", JsonObject.of()).getJsonArray("tiles").getJsonObject(1);

        assertThat(tile.getMap()).contains(entry("id", "office"), entry("session", SESSION), entry("lost", true));
    }

    @ParameterizedTest
    @CsvSource({"true, STATE_ACTIVE, 2", "true, STATE_DISCONNECTED, 1", "false, STATE_ACTIVE, 1"})
    void aSecondTileOpensAnotherDesktopWhereARequestWould(boolean isAllowed, String state, int count) throws Exception {
        setSession("state: " + state + " running_resources: 'resources/office'");
        portal.site.allowsSeveralSessions.set(isAllowed);

        JsonArray tiles = call("tiles", JsonObject.of()).getJsonArray("tiles");

        portal.site.allowsSeveralSessions.set(false);
        assertThat(tiles).hasSize(count);
        assertThat(tiles.getJsonObject(count - 1).containsKey("session")).isEqualTo(count == 1);
    }

    @Test
    void aClickAsksForItsResourceAlone() throws Exception {
        call("launch", JsonObject.of("resource", "office"));

        assertThat(portal.site.listedResource).hasValue("resources/office");
    }

    @Test
    void aFirstLaunchNamesNoSessionAndMayWait() throws Exception {
        call("launch", JsonObject.of("resource", "office"));

        assertThat(latestRequest().getSession()).isEmpty();
        assertThat(latestRequest().hasMaxWait()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"launch, false", "launch, true", "rdp-file, false"})
    void aReturnNamesItsSessionAndDoesNotWait(String route, boolean reconnect) throws Exception {
        call(route, JsonObject.of("resource", "office", "session", SESSION, "reconnect", reconnect));

        assertThat(latestRequest().getSession()).isEqualTo(SESSION);
        assertThat(latestRequest().getReconnect()).isEqualTo(reconnect);
        assertThat(latestRequest().hasMaxWait()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAHostThatDoesNotOpenTheResourceGetsAnAlternateShell(boolean hostOpens) {
        Assignment assignment =
                Assignment.newBuilder().setHostOpensResource(hostOpens).build();

        assertThat(Launch.of(assignment, new LaunchTerms("mousepad", ChannelRules.blocking(Set.of())))
                        .terms()
                        .commandLine())
                .isEqualTo(hostOpens ? "" : "mousepad");
    }

    @Test
    void thePageLearnsWhatRunsAndWhichLaunchFailedButNotItsOutput() throws Exception {
        JsonObject seat = call("launch", JsonObject.of("resource", "office"));
        setSession("""
                state: STATE_ACTIVE fence: '7' ticket_redeemed: true host_key: 'xrdp-10'
                running_resources: 'resources/editor'
                launch_failure { fence: '7' exit_code: 127 error: 'sh: /opt/ledger: not found'
                    cause: LAUNCH_FAILURE_CAUSE_OUTDATED_HOST }
                """);

        assertThat(call("launch-state", seat))
                .isEqualTo(new JsonObject()
                        .put("state", "connected")
                        .put("started", true)
                        .put("crashed", false)
                        .put("running", JsonArray.of("editor"))
                        .put("failedFence", seat.getString("fence"))
                        .put("failureCause", "outdated_host"));
    }

    @AfterEach
    void emptyTheQueue() {
        portal.site.queue.set(Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"hosts/h1, '', starting", "'', hosts/h1, failed", "'', '', ''"})
    void aWaitingPageLearnsAboutTheMachineButNotItsName(String starting, String failed, String shown) throws Exception {
        QueueEntry entry = QueueEntry.newBuilder()
                .setName("queueEntries/q-1-0")
                .setStartingHost(starting)
                .setFailedHost(failed)
                .build();
        portal.site.queue.set(Optional.of(() -> entry));

        JsonObject answer = call("launch", JsonObject.of("resource", "office"));

        assertThat(answer.getString("machine")).isEqualTo(shown);
        assertThat(answer.encode()).doesNotContain("hosts/");
    }

    @ParameterizedTest
    @CsvSource({
        "BOUND_HOST_UNAVAILABLE, found, OFF, machine_starting",
        "BOUND_HOST_UNAVAILABLE, found, DISABLED, bound_host_unavailable",
        "BOUND_HOST_UNAVAILABLE, found, UNHEALTHY, bound_host_unhealthy",
        "NO_SEAT, unhealthy, 2, hosts_unhealthy",
        "NO_SEAT, full, 2, no_seat",
        "MACHINE_FAILED, reason, the host did not register within 300 s, machine_timed_out",
        "MACHINE_FAILED, reason, driver kvm failed, machine_failed"
    })
    void anOwnerLearnsWhyTheMachineIsNotReady(String reason, String key, String value, String code) throws Exception {
        Status refusal = Status.newBuilder()
                .setCode(Code.FAILED_PRECONDITION_VALUE)
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setReason(reason)
                        .putMetadata(key, value)
                        .build()))
                .build();
        portal.site.queue.set(Optional.of(() -> {
            throw StatusProto.toStatusRuntimeException(refusal);
        }));

        String answer = portal.send(portal.post("/api/launch", cookie, JsonObject.of("resource", "office")))
                .body();

        assertThat(new JsonObject(answer).getString("code")).isEqualTo(code);
    }

    private void setSession(String text) throws TextFormat.ParseException {
        portal.site.session.set(TextFormat.parse("name: '" + SESSION + "' " + text, Session.class));
    }

    private AssignSessionRequest latestRequest() {
        return portal.site.assignments.get(portal.site.assignments.size() - 1);
    }

    private JsonObject call(String route, JsonObject body) throws IOException, InterruptedException {
        HttpResponse<String> answer = portal.send(portal.post("/api/" + route, cookie, body));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return new JsonObject(answer.body());
    }
}
