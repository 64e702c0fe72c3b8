package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Session;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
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

        assertThat(Launch.of(assignment, new LaunchTerms("mousepad", Set.of()))
                        .terms()
                        .commandLine())
                .isEqualTo(hostOpens ? "" : "mousepad");
    }

    @Test
    void thePageLearnsWhatRunsAndWhichLaunchFailedButNotWhy() throws Exception {
        JsonObject seat = call("launch", JsonObject.of("resource", "office"));
        setSession("""
                state: STATE_ACTIVE fence: '7' ticket_redeemed: true host_key: 'xrdp-10'
                running_resources: 'resources/editor'
                launch_failure { fence: '7' exit_code: 127 error: 'sh: /opt/ledger: not found' }
                """);

        assertThat(call("launch-state", seat))
                .isEqualTo(new JsonObject()
                        .put("state", "connected")
                        .put("started", true)
                        .put("running", JsonArray.of("editor"))
                        .put("failedFence", seat.getString("fence")));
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
