package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.usher.node.web.ConsoleFiles;
import io.usher.proto.v1.SaveBackupResponse;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The console's calls through a portal. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleRouteTest {
    private static final Pattern CALL = Pattern.compile("\"(\\w+Service/\\w+)\"");
    private static final String BACKUP = "BackupService/SaveBackup";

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

    @Test
    void forwardsEveryCallThatTheConsoleMakes() {
        List<String> calls = ConsoleFiles.scripts()
                .flatMap(script -> CALL.matcher(ConsoleFiles.text(script)).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();

        assertThat(calls).contains("PoolService/UpdatePool", BACKUP);
        // The portal reads the body only if it forwards the call.
        assertThat(calls)
                .allSatisfy(call -> assertThat(portal.send(post(call, JsonObject.of("noSuchField", 1)))
                                .body())
                        .as(call)
                        .contains("invalid_argument", "noSuchField"));
    }

    @Test
    void letsNobodyReportInTheGatewaysName() throws Exception {
        assertThat(portal.send(post("GatewayService/RegisterGateway", JsonObject.of()))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void refusesABackupWithTheStatusOfTheBroker() throws Exception {
        portal.site.backups.set(browser -> browser.onError(Status.PERMISSION_DENIED.asRuntimeException()));

        HttpResponse<String> refused = portal.send(post(BACKUP, JsonObject.of()));

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(new JsonObject(refused.body()).getString("code")).isEqualTo("permission_denied");
    }

    @Test
    void endsABrokenBackupWithItsError() throws Exception {
        portal.site.backups.set(browser -> {
            browser.onNext(stretch(3));
            browser.onError(Status.ABORTED.asRuntimeException());
        });

        String[] texts = portal.send(post(BACKUP, JsonObject.of())).body().split("\u001e", -1);

        assertThat(texts).hasSize(3);
        assertThat(new JsonObject(texts[1]).getJsonObject("stretch").getString("data"))
                .isEqualTo("AAAA");
        assertThat(new JsonObject(texts[2]).getString("code")).isEqualTo("aborted");
    }

    @Test
    void passesOnAnEndlessBackupAndCancelsItWhenTheBrowserLeaves() throws Exception {
        AtomicBoolean isCancelled = new AtomicBoolean();
        portal.site.backups.set(browser -> {
            browser.setOnCancelHandler(() -> isCancelled.set(true));
            browser.setOnReadyHandler(() -> {
                while (browser.isReady()) {
                    browser.onNext(stretch(64 << 10));
                }
            });
        });

        try (InputStream body = portal.browser
                .send(post(BACKUP, JsonObject.of()).build(), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            assertThat(body.readNBytes(4 << 20)).hasSize(4 << 20);
        }

        await().atMost(Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS)).untilTrue(isCancelled);
    }

    private HttpRequest.Builder post(String call, JsonObject body) {
        return portal.post("/console/usher.v1." + call, cookie, body);
    }

    private static SaveBackupResponse stretch(int bytes) {
        return SaveBackupResponse.newBuilder()
                .setStretch(SaveBackupResponse.Stretch.newBuilder().setData(ByteString.copyFrom(new byte[bytes])))
                .build();
    }
}
