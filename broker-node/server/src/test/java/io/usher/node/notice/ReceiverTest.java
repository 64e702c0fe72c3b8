package io.usher.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.web.OutboundProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks and scripts get the whole notice, and what is told of their failures holds no secret. */
class ReceiverTest {

    private static final Message MESSAGE = new Message("test/notifications/7-0", "lost: 1 host", "{\"id\":7}");

    @TempDir
    private Path directory;

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private volatile int status = 204;
    private volatile boolean offersOtherProtocols;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        offersOtherProtocols |= exchange.getRequestHeaders().containsKey("Upgrade");
        heard.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                + exchange.getRequestHeaders().getFirst("Idempotency-Key") + " "
                + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        exchange.getResponseHeaders().add("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Test
    void postsWithTheHeadersOfTheFile() throws IOException {
        assertThat(webhook(address(), "Authorization: Bearer s3cret").tell(MESSAGE))
                .isEmpty();
        assertThat(heard).containsExactly("Bearer s3cret test/notifications/7-0 {\"id\":7}");
    }

    /** Services with uvicorn lose the body of such a request, and some of Node answer 405. */
    @Test
    void offersNoOtherProtocolWithTheRequest() throws IOException {
        assertThat(webhook(address()).tell(MESSAGE)).isEmpty();

        assertThat(offersOtherProtocols).isFalse();
    }

    @Test
    void postsToTheAddressOfAFileThatAnEditorOfWindowsSaved() throws IOException {
        assertThat(webhook("\uFEFF" + address() + "\r", "Authorization: Bearer s3cret\r")
                        .tell(MESSAGE))
                .isEmpty();
        assertThat(heard).containsExactly("Bearer s3cret test/notifications/7-0 {\"id\":7}");
    }

    @Test
    void tellsWhyItWasNotTakenWithoutTheAddress() throws IOException {
        status = 302;
        assertThat(webhook(address()).tell(MESSAGE)).contains("status 302");
        status = 503;
        assertThat(webhook(address()).tell(MESSAGE)).contains("status 503");
        server.stop(0);
        assertThat(webhook(address()).tell(MESSAGE)).contains("cannot connect");
        String unusable = "the file of notifications.webhook cannot be used";
        String noAddress = ": line 1: expected a URL, such as https://chat.example/hook, found something else";
        assertThat(webhook("https://[s3cret").tell(MESSAGE)).contains(unusable + noAddress);
        assertThat(webhook("ftp://example/s3cret").tell(MESSAGE)).contains(unusable + noAddress);
        assertThat(webhook(address(), "s3cret").tell(MESSAGE))
                .contains(unusable
                        + ": line 2: expected a header, such as 'Authorization: Bearer X', found something else");
        assertThat(webhook().tell(MESSAGE)).contains(unusable + ": expected a URL, found nothing");
        assertThat(new Webhook(directory.resolve("none"), OutboundProxy.DIRECT).tell(MESSAGE))
                .contains(unusable);
        String unsafe = "the webhook is not on a loopback address, so https is required";
        assertThat(webhook("http://192.0.2.1/s3cret").tell(MESSAGE)).contains(unsafe);
        assertThat(webhook("HTTP://192.0.2.1/s3cret").tell(MESSAGE)).contains(unsafe);
    }

    @Test
    void runsAScriptThatReadsTheNotice() throws IOException {
        Path outputFile = directory.resolve("told");
        String words = "{ echo \"$NOTIFICATION_ID $NOTIFICATION_TEXT\"; cat; } > " + outputFile;

        assertThat(new Script(List.of("/bin/sh", "-c", words)).tell(MESSAGE)).isEmpty();

        assertThat(Files.readString(outputFile)).isEqualTo("test/notifications/7-0 lost: 1 host\n{\"id\":7}");
    }

    @Test
    void tellsHowAScriptEndedAndNotWhatItPrinted() {
        assertThat(new Script(List.of("/bin/sh", "-c", "echo s3cret; exit 3")).tell(MESSAGE))
                .contains("the script exited with status 3");
        assertThat(new Script(List.of("/bin/sh", "-c", "while :; do echo s3cret; done")).tell(MESSAGE))
                .contains("the script printed too much");
        assertThat(new Script(List.of("/no/such/program")).tell(MESSAGE)).contains("the script cannot be run");
    }

    /** Its file is deleted then, so that nobody would see what fills the disk. */
    @Test
    void endsWhatAScriptLeavesPrinting() throws IOException {
        Path left = directory.resolve("left");
        String words = "{ sleep 1; head -c 2000000 /dev/zero; sleep 60; } & echo $! > " + left;

        assertThat(new Script(List.of("/bin/sh", "-c", words)).tell(MESSAGE)).isEmpty();

        Path output = Path.of("/proc", Files.readString(left).strip(), "fd", "1");
        Awaitility.await("its end").until(() -> !Files.exists(output, LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    void leavesTimeToWhatAScriptDoesInTheBackground() {
        Path outputFile = directory.resolve("told");

        assertThat(new Script(List.of("/bin/sh", "-c", "{ sleep 0.3; : > " + outputFile + "; } &")).tell(MESSAGE))
                .isEmpty();

        assertThat(outputFile).exists();
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/s3cret";
    }

    private Webhook webhook(String... lines) throws IOException {
        return new Webhook(Files.write(directory.resolve("webhook"), List.of(lines)), OutboundProxy.DIRECT);
    }
}
