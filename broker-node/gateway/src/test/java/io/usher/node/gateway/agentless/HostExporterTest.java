package io.usher.node.gateway.agentless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.host.HostId;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.node.agent.load.LoadSample;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.node.files.SecretSource;
import io.usher.node.gateway.config.ExporterConfig;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.TrustSource;
import io.usher.proto.v1.HostCheckResult.Step;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host's sessions and load, read from a mock exporter with TLS and basic authentication. */
@Timeout(60)
class HostExporterTest {
    private static final NameForm NAMES = new NameForm(false, UserDomains.DROPPED);
    private static final LoadSample UNKNOWN = new LoadSample(0, 0, 0, 1);

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final ProxiedSessions sessions = new ProxiedSessions(Clock.systemUTC());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Handler<HttpServerResponse> answer = response -> response.end(ExporterOutput.withVera(100));

    @TempDir
    private Path folder;

    private ExporterConfig config;
    private ExporterClient client;
    private HostExporter exporter;

    @BeforeEach
    void start() throws IOException {
        Holder host = new Holder("win1", List.of(), List.of("127.0.0.1"));
        PemFiles.write(folder, "host", newCa().issue(host, Purpose.SERVER, Instant.now(), Duration.ofHours(1)));
        KeyCertOptions key =
                KeyCertOptions.wrap(ReloadedTls.key(folder.resolve("host.crt"), folder.resolve("host.key")));
        int port = vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(key))
                .requestHandler(request -> {
                    requests.add(
                            request.path() + request.params().getAll("collect[]") + request.getHeader("Authorization"));
                    answer.handle(request.response());
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Path password = Files.writeString(folder.resolve("password"), "secret\r\n");
        config = new ExporterConfig(
                List.of("windows"),
                port,
                new TrustSource.InFile(folder.resolve("ca.crt")),
                "usher",
                Optional.of(new SecretSource.InFile(password)));
        client = new ExporterClient(config, Duration.ofSeconds(30));
        exporter = new HostExporter(new HostId("win1"), () -> client.read("127.0.0.1"), sessions);
    }

    private Authority newCa() throws IOException {
        Authority ca = Authority.create("test", Instant.now(), Duration.ofDays(1));
        PemFiles.replace(
                folder.resolve("ca.crt"), PemFiles.text(ca.credentials().certificate()));
        return ca;
    }

    @AfterEach
    void stop() {
        client.close();
        vertx.close().await();
    }

    @Test
    void readsTheLoadAcrossAReboot() {
        for (int uptime : List.of(100, 105, 5)) {
            poll(response -> response.end(ExporterOutput.withVera(uptime)));
        }

        assertThat(exporter.loadOr(UNKNOWN)).isEqualTo(new LoadSample(250, 12L << 30, 16L << 30, 2));
        assertThat(exporter.loadOr(AgentCheckState.UNKNOWN.after("drain").load())
                        .draining())
                .isTrue();
        assertThat(requests).containsOnly("/metrics[cpu, memory, terminal_services]Basic dXNoZXI6c2VjcmV0");
    }

    @Test
    void keepsSessionsThroughFailuresAndNamesEach() {
        poll(answer);
        poll(response -> response.setStatusCode(503).end());
        poll(answer);
        assertThat(exporter.isUp()).isTrue();
        assertThat(sessions.observe()).extracting(ObservedSession::state).containsExactly(ObservedState.ACTIVE);

        String empty = ExporterOutput.withoutUsers(100);
        assertFallsBack(
                "enable the collectors", response -> response.setStatusCode(400).end());
        assertFallsBack("its password", response -> response.setStatusCode(401).end());
        assertFallsBack(
                "status 302",
                response -> response.setStatusCode(302)
                        .putHeader("Location", "/other")
                        .end());
        assertFallsBack("session_info is missing", response -> response.end(ExporterOutput.host(100)));
        assertFallsBack("larger than 4 MiB", response -> response.end(empty + "\n".repeat(4 << 20)));
        assertFallsBack("incomplete", response -> response.end(empty + "windows_term"));
        assertFallsBack(
                "chunk", response -> response.setChunked(true).write(empty).onComplete(sent -> response.reset()));

        poll(response -> response.end(empty));
        assertThat(sessions.observe()).isEmpty();
        assertThat(exporter.status().getResult()).isEqualTo(Step.Result.RESULT_OK);
    }

    @Test
    void sendsNoPasswordToACertificateOfAnotherNameOrCa() throws IOException {
        assertThatThrownBy(client.read("localhost")::join).hasMessageContaining("TLS failed");
        newCa();
        try (ExporterClient other = new ExporterClient(config, ExporterClient.TIMEOUT)) {
            assertThatThrownBy(other.read("127.0.0.1")::join).hasMessageContaining("TLS failed");
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void givesUpOnAResponseThatNeverEnds() throws IOException {
        answer = response -> response.setChunked(true).write(ExporterOutput.withoutUsers(100));
        try (ExporterClient quick = new ExporterClient(config, Duration.ofMillis(500))) {
            assertThatThrownBy(quick.read("127.0.0.1")::join).hasMessageContaining("no answer within 500 ms");
        }
    }

    private void assertFallsBack(String problem, Handler<HttpServerResponse> failure) {
        poll(failure);
        assertThat(exporter.status().getDetail()).contains(problem);
        assertThat(exporter.isUp()).isFalse();
        assertThat(exporter.loadOr(UNKNOWN)).isEqualTo(UNKNOWN);
        assertThat(sessions.observe()).extracting(ObservedSession::state).containsExactly(ObservedState.DISCONNECTED);
    }

    private void poll(Handler<HttpServerResponse> next) {
        answer = next;
        exporter.poll(NAMES).join();
    }
}
