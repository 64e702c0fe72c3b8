package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.usher.testing.FreePorts;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ClientCrashRouteTest {

    @Test
    void aUsersReportIsCountedAndLoggedInOneShortLine(@TempDir Path folder) throws Exception {
        int port = FreePorts.next(1);
        Logger log = (Logger) LoggerFactory.getLogger(ClientCrashRoute.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try (var portal = new PortalFixture(folder, tls -> "monitoring: {listen: '127.0.0.1:" + port + "'}")) {
            JsonObject report = JsonObject.of("message", "panicked at rfx.rs:\r\nout of range" + "!".repeat(1_000));

            var anonymous = portal.send(portal.post("/api/client-crash", "a=b", report));
            var signedIn = portal.send(portal.post("/api/client-crash", portal.cookieOf("alice"), report));

            assertThat(anonymous.statusCode()).isEqualTo(401);
            assertThat(signedIn.statusCode()).isEqualTo(200);
            var metrics = portal.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")));
            assertThat(metrics.body()).contains("\nusher_portal_client_crashes_total 1.0\n");
            assertThat(lines.list).hasSize(1);
            assertThat(lines.list.get(0).getFormattedMessage())
                    .startsWith("RDP client crashed user=alice client=127.0.0.1: panicked at rfx.rs: out of range!")
                    .hasSizeLessThan(400);
        } finally {
            log.detachAppender(lines);
        }
    }
}
