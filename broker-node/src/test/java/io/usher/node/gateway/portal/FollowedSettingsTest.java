package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.model.gateway.Gateway;
import io.usher.node.api.gateway.GatewayWarnings;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.gateway.portal.rdp.BrowserBytes;
import io.usher.node.gateway.process.GatewayProcess;
import io.usher.node.gateway.site.BypassWarning;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.TestSiteConfigRequest;
import io.usher.testing.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A portal whose settings are in the site's configuration. */
@Timeout(300)
class FollowedSettingsTest {
    private static final JsonObject VERA = JsonObject.of("user", "vera", "password", MemorySite.PASSWORD);

    private final int port = FreePorts.next(1);
    private final String origin = "https://127.0.0.1:" + port;
    private final List<GatewayProcess> gateways = new ArrayList<>();

    @TempDir
    private Path folder;

    private MemorySite site;
    private HttpClient browser;
    private String cookie = "a=b";

    @BeforeEach
    void connectTheDirectory() throws Exception {
        site = new MemorySite(folder);
        browser = HttpClient.newBuilder().sslContext(site.tls.context).build();
        site.addAccount("vera");
        site.broker.usher("site config set --skip-test " + site.directorySettings());
    }

    @AfterEach
    void stop() {
        gateways.forEach(GatewayProcess::close);
        site.close();
    }

    @Test
    void desktopsAndConsoleLinksOutliveWrongSettings() throws Exception {
        start(site.broker.address(), "");
        cookie = PortalFixture.cookie(post("sign-in", VERA), "usher");
        JsonObject launch =
                new JsonObject(post("launch", JsonObject.of("resource", "desk")).body());
        TabClient tab = new TabClient(browser, port, origin, cookie);
        tab.send(BrowserBytes.request(launch.getString("launch")));
        tab.connect();

        site.broker.usher("site config set --skip-test sign-in.directory.base=dc=gone agentless-hosts.port=" + port);

        awaitShown("cannot listen on");
        assertThat(post("sign-in", VERA).body()).contains("directory_failed");
        site.broker.elapse(Duration.ofMinutes(6));
        assertThat(post("visitor", JsonObject.of()).body()).contains("vera");
        assertThat(tab.reason).isNotDone();

        site.broker.usher("site config set --skip-test --unset sign-in.directory");

        cookie = "a=b";
        await().atMost(MemorySite.LIMIT)
                .until(() -> post("visitor", JsonObject.of()).statusCode() == 503);
        String link = site.broker
                .usher("console --url " + origin)
                .replaceFirst(".*#sign-in=", "")
                .strip();
        assertThat(post("sign-in-link", JsonObject.of("token", link)).body()).contains("\"staff\":true");
    }

    @Test
    void accountsAreCheckedAgainInTheSitesDirectory() throws Exception {
        start(site.broker.address(), "");
        cookie = PortalFixture.cookie(post("sign-in", VERA), "usher");

        site.disableAccount("vera");
        site.broker.elapse(Duration.ofMinutes(6));

        await().atMost(MemorySite.LIMIT)
                .until(() -> post("tiles", JsonObject.of()).statusCode() == 401);
    }

    /** The new server knows nobody, so it would end the sign-in if it were asked. */
    @Test
    void aPasswordGoesToNoServerThatWasAddedAfterTheSignIn() throws Exception {
        site.broker.usher("site config set --skip-test --unset sign-in.directory.account"
                + " --unset sign-in.directory.password sign-in.directory.bind-as=uid={user},dc=example");
        start(site.broker.address(), "");
        cookie = PortalFixture.cookie(post("sign-in", VERA), "usher");
        InMemoryDirectoryServer added = MemoryDirectory.start(site.tls.context);
        try {
            site.broker.usher("site config set --skip-test sign-in.directory.servers=ldaps://127.0.0.1:"
                    + added.getListenPort() + "," + site.directoryUrl());
            await().atMost(MemorySite.LIMIT).until(() -> {
                // A user's oldest sign-ins end when there are too many, so the test goes on with the latest.
                var answer = post("sign-in", VERA);
                if (answer.statusCode() == 200) {
                    cookie = PortalFixture.cookie(answer, "usher");
                }
                return answer.statusCode() == 401;
            });

            site.broker.elapse(Duration.ofMinutes(6));
            await().atMost(MemorySite.LIMIT).untilAsserted(() -> {
                assertThat(post("tiles", JsonObject.of()).statusCode()).isEqualTo(200);
                assertThat(site.broker.written())
                        .anyMatch(command ->
                                command instanceof UpdateSignIn update && update.step() == UpdateSignIn.Step.CONFIRM);
            });

            site.removeAccount("vera");
            site.broker.elapse(Duration.ofMinutes(6));
            await().atMost(MemorySite.LIMIT)
                    .until(() -> post("tiles", JsonObject.of()).statusCode() == 401);
        } finally {
            added.shutDown(true);
        }
    }

    @Test
    void aFileWithAProviderKeepsTheSitesDirectoryOutAndIsNamed() throws Exception {
        String issuer = "http://127.0.0.1:" + FreePorts.next(1);
        start(site.broker.address(), "sign-in: {oidc: {issuer: '" + issuer + "', client-id: usher}}");

        awaitShown("edge");
        assertThat(post("sign-in", VERA).statusCode()).isEqualTo(401);
    }

    @Test
    void removingTheMethodsFromAFileTurnsNoHostAccountsOn() throws Exception {
        site.broker.usher("site config set --skip-test --unset sign-in.directory sign-in.host-accounts=true");
        site.broker.usher("site config unset sign-in");
        start(site.broker.address(), "sign-in: {oidc: {issuer: 'http://127.0.0.1:1', client-id: usher}}");
        awaitReport(Gateway::hasOwnSignIn);

        gateways.removeLast().close();
        start(site.broker.address(), "");
        awaitReport(gateway -> !gateway.hasOwnSignIn());
        // Now only the site's memory tells of the file.
        gateways.removeLast().close();
        start(site.broker.address(), "");

        assertThat(post("visitor", JsonObject.of()).body()).contains("no sign-in method works");
        assertThat(site.broker.read(GatewayWarnings::of))
                .anyMatch(condition -> condition.text().contains("gateway edge has no sign-in method"));
        site.broker.usher("site config set sign-in.host-accounts=true");
        await().atMost(MemorySite.LIMIT)
                .until(() -> post("visitor", JsonObject.of()).body().contains("\"password\":true"));
    }

    @Test
    void aGatewayWarnsThatItsRdpPortBypassesTheSitesDirectory() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(BypassWarning.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        // Commands in this process turn logging off.
        logger.setLevel(Level.WARN);
        try {
            start(site.broker.address(), "ports: ['127.0.0.1:" + FreePorts.next(1) + "=desk']");

            // The answer waits for the settings.
            post("visitor", JsonObject.of());
            assertThat(lines.list).singleElement().asString().contains("bypasses the site's sign-in");
        } finally {
            logger.detachAppender(lines);
        }
    }

    @Test
    void aPortalOffersNoMethodBeforeItHasReadTheSettings() throws Exception {
        start("127.0.0.1:" + FreePorts.next(1), "");

        assertThat(post("visitor", JsonObject.of()).body()).contains("unavailable");
    }

    @Test
    void aTestNamesTheStepThatHangsBeforeItsCallerGivesUp() throws Exception {
        start(site.broker.address(), "");
        await().atMost(MemorySite.LIMIT)
                .until(() -> site.broker.usher("gateway list").contains("edge"));
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ConfigValues changes = ConfigValues.NONE
                    .with(DirectorySection.SERVERS, "ldaps://127.0.0.1:" + silent.getLocalPort())
                    .with(DirectorySection.PASSWORD, "secret");
            TestSiteConfigRequest request = TestSiteConfigRequest.newBuilder()
                    .setSection("sign-in.directory")
                    .addAllChanges(ConfigTexts.toProto(changes.texts()))
                    .build();

            var response =
                    site.client.call(SiteConfigServiceGrpc.getTestSiteConfigMethod(), request, Duration.ofSeconds(9));

            assertThat(response.toString()).contains("Start TLS", "time limit");
        }
    }

    private void awaitReport(Predicate<Gateway> isAwaited) {
        await().atMost(MemorySite.LIMIT)
                .until(() ->
                        site.broker.read(view -> view.gateways().all().stream().anyMatch(isAwaited)));
    }

    private void awaitShown(String text) {
        await().atMost(MemorySite.LIMIT)
                .until(() -> site.broker.usher("site config show -o json"), shown -> shown.contains(text));
    }

    private void start(String broker, String more) throws IOException {
        Path file = Files.writeString(folder.resolve("edge.yaml"), """
                brokers: ['%s']
                gateway: {name: edge}
                portal: {listen: '127.0.0.1:%d', certificate: %s/portal.crt, key: %s/portal.key}
                %s
                """.formatted(broker, port, folder, folder, more));
        GatewayConfig config = new GatewayConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config();
        GatewayProcess gateway = GatewayProcess.start(config);
        gateways.add(gateway);
        gateway.report(config);
    }

    private HttpResponse<String> post(String route, JsonObject body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + "/api/" + route))
                .headers("origin", origin, "content-type", "application/json", "cookie", cookie)
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
