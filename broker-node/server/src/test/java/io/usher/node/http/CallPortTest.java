package io.usher.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.rpc.ErrorInfo;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls in the way of the Connect protocol. */
class CallPortTest {

    private static final String CREATE = "usher.v1.PoolService/CreatePool";
    private static final String LIST = "usher.v1.PoolService/ListPools";

    private HttpSite site;

    @BeforeEach
    void open() throws Exception {
        site = new HttpSite(Duration.ofSeconds(30), "office");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void takesAndAnswersMessagesAsJson() throws Exception {
        HttpResponse<String> created =
                site.call(CREATE, "{\"poolId\": \"desks\", \"pool\": {\"max_sessions_per_host\": 3}}");

        assertThat(created.statusCode()).isEqualTo(200);
        assertThat(created.headers().firstValue("content-type")).contains("application/json");
        JsonNode pool = json(site.call(LIST, "{}")).get("pools").get(0);
        assertThat(pool.get("name").asText()).isEqualTo("pools/desks");
        assertThat(pool.get("maxSessionsPerHost").asInt()).isEqualTo(3);
    }

    @Test
    void tellsAnErrorWithTheDetailsThatItHasOverGrpc() throws Exception {
        site.call(CREATE, "{\"poolId\": \"desks\"}");

        HttpResponse<String> refused = site.call(CREATE, "{\"poolId\": \"desks\"}");

        assertThat(refused.statusCode()).isEqualTo(409);
        JsonNode error = json(refused);
        assertThat(error.get("code").asText()).isEqualTo("already_exists");
        assertThat(error.get("message").asText()).startsWith("pool desks already exists");
        JsonNode detail = error.get("details").get(0);
        assertThat(detail.get("type").asText()).isEqualTo("google.rpc.ErrorInfo");
        assertThat(detail.get("debug").get("reason").asText()).isEqualTo("POOL_EXISTS");
        ErrorInfo info = ErrorInfo.parseFrom(
                Base64.getDecoder().decode(detail.get("value").asText()));
        assertThat(info.getReason()).isEqualTo("POOL_EXISTS");
        assertThat(info.getMetadataMap()).containsEntry("pool", "desks");
    }

    @Test
    void saysThatStreamsNeedGrpc() throws Exception {
        HttpResponse<String> refused = site.call("grpc.health.v1.Health/Watch", "{}");

        assertThat(refused.statusCode()).isEqualTo(501);
        assertThat(json(refused).get("code").asText()).isEqualTo("unimplemented");
        assertThat(json(refused).get("message").asText()).contains("stream", "gRPC");
    }

    @Test
    void waitsNoLongerThanTheCallerDoes() throws Exception {
        site.broker.hold();

        HttpResponse<String> late = site.call(LIST, "{}", "Connect-Timeout-Ms", "200");

        assertThat(late.statusCode()).isEqualTo(504);
        assertThat(json(late).get("code").asText()).isEqualTo("deadline_exceeded");
        site.broker.release();
        assertThat(site.call(LIST, "{}", "Connect-Timeout-Ms", "20000").statusCode())
                .isEqualTo(200);
        assertThat(site.call(LIST, "{}", "Connect-Timeout-Ms", "soon").statusCode())
                .isEqualTo(400);
        assertThat(site.call(LIST, "{}", "Connect-Timeout-Ms", "0").statusCode())
                .isEqualTo(504);
    }

    @Test
    void asksTheSiteThatACallNames() throws Exception {
        try (HttpSite both = new HttpSite(Duration.ofSeconds(30), "office", "branch")) {
            both.call(CREATE, "{\"poolId\": \"red\"}", "Usher-Site", "office");
            both.call(CREATE, "{\"poolId\": \"blue\"}", "Usher-Site", "branch");

            assertThat(both.call(LIST, "{}", "Usher-Site", "branch").body())
                    .contains("pools/blue")
                    .doesNotContain("pools/red");
            assertThat(both.call(LIST, "{}").body()).contains("SITE_NOT_NAMED");
            assertThat(both.call(LIST, "{}", "Usher-Site", "elsewhere").statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void answersRequestsThatComeTogetherOneAfterAnother() throws Exception {
        String answers = site.say(
                "POST /" + CREATE + " HTTP/1.1",
                "Host: localhost",
                "Content-Type: application/json",
                "Content-Length: 17",
                "",
                "{\"poolId\": \"one\"}POST /" + LIST + " HTTP/1.1",
                "Host: localhost",
                "Content-Type: application/json",
                "Content-Length: 2",
                "Connection: close",
                "",
                "{}");

        assertThat(answers.split("HTTP/1.1 200 OK", -1)).hasSize(3);
        assertThat(answers.substring(answers.lastIndexOf("HTTP/1.1"))).contains("\"pools\": [{", "pools/one");
    }

    @Test
    void givesBrowsersTheirPageAndLetsNobodyFrameIt() throws Exception {
        String page = site.say("GET /?from=bookmark HTTP/1.1", "Host: 127.0.0.1", "Connection: close", "", "");

        assertThat(page).contains("200 OK", "content-type: text/html", "frame-ancestors 'none'", "<!doctype html>");
        assertThat(site.say("GET /more HTTP/1.1", "Host: 127.0.0.1", "Connection: close", "", ""))
                .contains("404 Not Found", "/usher.v1.PoolService/ListPools");
    }

    @Test
    void answersHeadWithoutThePage() throws Exception {
        assertThat(site.say("HEAD / HTTP/1.1", "Host: 127.0.0.1", "Connection: close", "", ""))
                .contains("200 OK", "content-length: 16", "cache-control: no-store", "date: ")
                .endsWith("\r\n\r\n");
    }

    private static JsonNode json(HttpResponse<String> answer) throws Exception {
        return new ObjectMapper().readTree(answer.body());
    }
}
