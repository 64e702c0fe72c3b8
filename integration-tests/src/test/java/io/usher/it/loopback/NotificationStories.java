package io.usher.it.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.Pool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The primary is killed when somebody has just been told, before it can write that down. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Stories
class NotificationStories {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LoopbackSite site;

    private final List<String> ids = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> uponTheFirst = new AtomicReference<>(() -> {});
    private final HttpServer receiver;
    private final MailSink relay = new MailSink();

    NotificationStories(LoopbackSite site) throws IOException {
        this.site = site;
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", this::take);
        receiver.start();
    }

    @AfterEach
    void close() throws IOException {
        receiver.stop(0);
        relay.close();
        done(site.cluster(), site.cluster().awaitPrimary(), "site", "config", "unset", "mail", "webhook");
    }

    private void take(HttpExchange exchange) throws IOException {
        ids.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
        uponTheFirst.getAndSet(() -> {}).run();
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    @Test
    void isRaisedOnceAndToldAgainUnderTheSameId(@TempDir Path folder) throws IOException {
        setTargets(folder);
        TestCluster cluster = site.cluster();
        CheckedRun run = site.run();
        site.publish(Pool.newBuilder());
        run.hosts(site.shape(1, 10));
        Waiting.until("hosts", LIMIT, () -> site.hostsUp() == 1);
        // On a busy machine, another broker than the one that is asked may be the primary by then.
        AtomicReference<String> killed = new AtomicReference<>();
        uponTheFirst.set(() -> killed.set(cluster.killPrimary().id()));

        ServerProcess asked = cluster.awaitPrimary();
        done(
                cluster,
                asked,
                "notification",
                "set",
                "busy",
                "--pool",
                site.pool(),
                "--when",
                "sessions",
                "--above",
                "0",
                "--for",
                "0s");
        done(cluster, asked, "assign", "--user", "alice", Farm.DESKTOP);

        Waiting.until("the next primary to tell it, too", LIMIT, () -> ids.size() == 2);
        ServerProcess next = cluster.awaitPrimary();
        assertThat(killed.get()).isNotNull().isNotEqualTo(next.id());
        Waiting.until(
                "it to be noted",
                LIMIT,
                () -> done(cluster, next, "notification", "list").contains("DELIVERED"));
        assertThat(ids.get(1)).isEqualTo(ids.get(0)).startsWith("it/notifications/");
        assertThat(done(cluster, next, "notification", "list", "-o", "name").lines())
                .as("raised once")
                .hasSize(1);
        assertThat(relay.subjects()).last().asString().startsWith("Subject: [Usher] busy: pool " + site.pool());
    }

    /** On running brokers. Each target gets a test message before it is saved. */
    private void setTargets(Path folder) throws IOException {
        int port = receiver.getAddress().getPort();
        Path url = Files.writeString(folder.resolve("url"), "http://127.0.0.1:" + port + "/s3cret\n");
        String set = "site config set --from-file webhook.url=" + url + " mail.server=" + relay.address()
                + " mail.from=usher@example.org mail.to=admins@example.org";
        TestCluster cluster = site.cluster();
        ServerProcess asked = cluster.awaitPrimary();

        CommandResult refused = cluster.run(asked, set.split(" ", -1));
        assertThat(refused.status()).as(refused.output()).isNotZero();
        assertThat(refused.output()).contains("Start TLS", "mail.encryption");
        done(cluster, asked, (set + " mail.encryption=none").split(" ", -1));

        assertThat(done(cluster, asked, "site", "config", "show"))
                .contains("webhook.url")
                .doesNotContain("s3cret");
        assertThat(relay.subjects()).singleElement().asString().startsWith("Subject: [Usher] Test: ");
        assertThat(ids).isNotEmpty().allMatch(id -> id.startsWith("it/test/"));
        ids.clear();
    }

    private static String done(TestCluster cluster, ServerProcess asked, String... command) {
        CommandResult result = cluster.run(asked, command);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }
}
