package io.usher.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What must change nothing: malformed requests, stalling clients, and pages of others in a browser on this machine. */
class HostileRequestTest {

    private static final String CREATE = "usher.v1.PoolService/CreatePool";
    private static final String BODY = "{\"poolId\": \"desks\"}";

    private HttpSite site;

    @BeforeEach
    void open() throws Exception {
        site = new HttpSite(Duration.ofSeconds(30), "office");
    }

    @AfterEach
    void nothingWasDone() throws Exception {
        try (HttpSite asked = site) {
            assertThat(asked.pools()).contains("\"pools\": []");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``                                       | expected a JSON object such as {}, found nothing",
                "[]                                       | expected a JSON object such as {}, found other JSON",
                "{                                        | line 1, column 2: Unexpected end-of-input",
                "{\"poolId\": \"a\"} {}                   | Trailing token",
                "{poolId: 'a'}                            | Unexpected character",
                "{\"poolId\": \"a\", \"poolId\": \"b\"}   | Duplicate field 'poolId'",
                "{\"poolId\": \"a\", \"pool_id\": \"b\"}  | has already been set",
                "{\"poolId\": \"a\", \"colour\": \"red\"} | Cannot find field: colour",
                "{\"poolId\": {\"a\": 1}}                 | expected type: STRING",
                "{\"poolId\": \"a\", \"pool\": {\"maxSessionsPerHost\": \"many\"}} | Not an int32 value",
                "{\"poolId\": \"a\", \"pool\": {\"method\": \"BEST\"}} | Invalid enum value",
            })
    void saysWhatIsWrongWithABody(String body, String complaint) throws Exception {
        HttpResponse<String> refused = site.call(CREATE, body);

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("invalid_argument", "INVALID_FIELD").contains(complaint);
    }

    @Test
    void takesNoDeepNestingAndNoOtherBytesThanText() throws Exception {
        String deep = "{\"pool\": ".repeat(10_000) + "1" + "}".repeat(10_000);

        assertThat(site.call(CREATE, deep).body()).contains("nesting depth");
        assertThat(site.call(CREATE, "{\"poolId\": \"ü\"}".getBytes(StandardCharsets.ISO_8859_1))
                        .body())
                .contains("expected UTF-8");
    }

    @Test
    void takesNoRequestThatIsTooLargeAndGoesOn() throws Exception {
        HttpResponse<String> refused = site.call(CREATE, BODY + " ".repeat(3_000_000));

        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(refused.body()).contains("at most 131072 bytes");
    }

    @Test
    void refusesALargeRequestBeforeTheClientSendsIt() throws Exception {
        String head = "POST /" + CREATE + " HTTP/1.1";

        assertThat(site.say(head, "Host: localhost", "Expect: 100-continue", "Content-Length: 3000000", "", ""))
                .startsWith("HTTP/1.1 413")
                .contains("connection: close");
    }

    @Test
    void namesTheContentTypeWhenLongJsonIsSentAsAForm() throws Exception {
        String json = BODY + " ".repeat(10_000);

        assertThat(site.say(
                        "POST /" + CREATE + " HTTP/1.1",
                        "Host: localhost",
                        "Content-Type: application/x-www-form-urlencoded",
                        "Content-Length: " + json.length(),
                        "Connection: close",
                        "",
                        json))
                .contains("415 ", "expected the header Content-Type: application/json");
    }

    @Test
    void takesNoFormsNoOtherMethodsAndNoAmbiguousHeaders() throws Exception {
        assertThat(post("Host: localhost", "Content-Type: text/plain")).contains("415 ", "application/json");
        assertThat(post("Host: localhost", "Content-Type: application/x-www-form-urlencoded"))
                .contains("415 ");
        assertThat(post("Host: localhost", "Content-Type: application/json; charset=utf-16"))
                .contains("415 ");
        assertThat(post("Host: localhost", "Content-Type: application/json", "Content-Encoding: gzip"))
                .contains("415 ");
        assertThat(post("Host: localhost", "Content-Type: application/json", "Usher-Site: office", "Usher-Site: b"))
                .contains("400 ", "once");
        assertThat(site.say("GET /" + CREATE + " HTTP/1.1", "Host: localhost", "Connection: close", "", ""))
                .contains("405 ", "allow: POST");
        assertThat(site.say("nonsense", "", "")).contains("400 ");
    }

    @Test
    void letsNoPageOfOthersCall() throws Exception {
        String json = "Content-Type: application/json";

        // A name of theirs that was made to lead here.
        assertThat(post("Host: evil.example:" + site.port(), "Origin: http://evil.example:" + site.port(), json))
                .contains("403 ", "found [evil.example");
        assertThat(post("Host: 127.0.0.1.evil.example", json)).contains("403 ");
        assertThat(post("Host: localhost", "Host: evil.example", json)).doesNotContain("200 ");
        assertThat(post("X: no host", json)).contains("403 ");
        // Another page, whether it shows its origin or hides it, or is served by somebody else on this machine.
        assertThat(post("Host: 127.0.0.1", "Origin: http://evil.example", json)).contains("403 ");
        assertThat(post("Host: 127.0.0.1", "Origin: null", json)).contains("403 ");
        assertThat(post("Host: localhost:7490", "Origin: http://localhost:3000", json))
                .contains("403 ");
        // Of others, through a proxy on this machine.
        assertThat(post("Host: 127.0.0.1", "X-Forwarded-For: 203.0.113.7", json))
                .contains("403 ", "x-forwarded-for");
        // What a browser asks beforehand is not agreed to.
        assertThat(site.say(
                        "OPTIONS /" + CREATE + " HTTP/1.1",
                        "Host: 127.0.0.1",
                        "Access-Control-Request-Method: POST",
                        "Connection: close",
                        "",
                        ""))
                .contains("405 ")
                .doesNotContainIgnoringCase("access-control-allow");
    }

    @Test
    void sendsAwayWhoeverStalls() throws Exception {
        try (HttpSite hasty = new HttpSite(Duration.ofMillis(300), "office")) {
            // Each returns when the server closes the connection, and fails when that takes 20 s.
            assertThat(hasty.say("POST /" + CREATE + " HTTP/1.1", "Host: localhost", "Content-Le"))
                    .isEmpty();
            assertThat(hasty.say("POST /" + CREATE + " HTTP/1.1", "Host: localhost", "Content-Length: 17", "", "{"))
                    .isEmpty();
            assertThat(hasty.say()).isEmpty();
        }
    }

    /** Creates a pool if the headers are good enough. */
    private String post(String... headers) throws Exception {
        return site.say(
                "POST /" + CREATE + " HTTP/1.1",
                String.join("\r\n", headers),
                "Content-Length: " + BODY.length(),
                "Connection: close",
                "",
                BODY);
    }
}
