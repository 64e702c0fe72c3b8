package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.resource.PngDataUrl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page gets nothing twice: neither its tiles nor their icons. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdlePageTest {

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
    @ValueSource(strings = {"tiles", "branding"})
    void aKnownAnswerIsNotSentAgain(String route) throws Exception {
        String version = call(route, "").getString("version");

        assertThat(call(route, version)).isEqualTo(JsonObject.of("version", version));
    }

    @Test
    void aChangedAnswerIsSent() throws Exception {
        String version = call("tiles", "").getString("version");
        publishIcon("changed");

        assertThat(call("tiles", version).getJsonArray("tiles")).hasSize(1);
    }

    @Test
    void anIconIsAFileThatBrowsersKeep() throws Exception {
        HttpResponse<String> file = get(publishIcon("picture"), cookie);

        assertThat(file.body()).isEqualTo("picture");
        assertThat(file.headers().firstValue("cache-control")).hasValue("private, max-age=31536000, immutable");
    }

    @Test
    void anIconThatTheGatewayHasTakesNoCallButStillASignIn() throws Exception {
        String path = publishIcon("kept");
        get(path, cookie);
        portal.site.listedResource.set("none");

        assertThat(get(path, cookie).body()).isEqualTo("kept");
        assertThat(portal.site.listedResource).hasValue("none");
        assertThat(get(path, "a=b").statusCode()).isEqualTo(401);
    }

    @Test
    void noOtherPictureIsServedUnderTheHashOfAReplacedOne() throws Exception {
        String path = publishIcon("old");
        publishIcon("new");

        assertThat(get(path, cookie).statusCode()).isEqualTo(404);
    }

    /** Returns the path that the tile has for it. */
    private String publishIcon(String bytes) throws Exception {
        portal.site.icon =
                PngDataUrl.PREFIX + Base64.getEncoder().encodeToString(bytes.getBytes(StandardCharsets.UTF_8));
        return "/" + call("tiles", "").getJsonArray("tiles").getJsonObject(0).getString("icon");
    }

    private HttpResponse<String> get(String path, String sentCookie) throws Exception {
        return portal.send(portal.request(path).header("cookie", sentCookie));
    }

    private JsonObject call(String route, String known) throws Exception {
        return new JsonObject(portal.send(portal.post("/api/" + route, cookie, JsonObject.of("known", known)))
                .body());
    }
}
