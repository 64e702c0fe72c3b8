package io.usher.it.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.shredzone.acme4j.toolbox.JSON;

/** Makes the requests of the portal's pages, without a browser. */
public final class PortalClient {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = new JsonMapper();

    private final String origin;
    private final CookieManager cookies = new CookieManager();
    private final HttpClient http;

    /** Creates a client of a portal on loopback, whose certificate the context trusts. */
    public PortalClient(int port, SSLContext tls) {
        this.origin = "https://127.0.0.1:" + port;
        this.http =
                HttpClient.newBuilder().sslContext(tls).cookieHandler(cookies).build();
    }

    /** Becomes another user's browser, without signing out. */
    public void forgetCookies() {
        cookies.getCookieStore().removeAll();
    }

    /** Signs in with a password. */
    public void signIn(String user, String password) throws IOException, InterruptedException {
        post("/api/sign-in", Map.of("user", user, "password", password));
    }

    /** Signs in with a link of {@code usher console}. */
    public void signInWithLink(String link) throws IOException, InterruptedException {
        post("/api/sign-in-link", Map.of("token", link.substring(link.indexOf('=') + 1)));
    }

    /** Returns the tiles of the home page. */
    public JsonNode tiles() throws IOException, InterruptedException {
        return post("/api/tiles", Map.of());
    }

    /** Returns the text of a resource's .rdp file. */
    public String rdpFile(String resource) throws IOException, InterruptedException {
        return post("/api/rdp-file", Map.of("resource", resource))
                .required("file")
                .asText();
    }

    /** Returns the token in an .rdp file. */
    public static String token(String rdpFile) {
        String setting = "gatewayaccesstoken:s:";
        return rdpFile.lines()
                .filter(line -> line.startsWith(setting))
                .map(line -> line.substring(setting.length()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("expected a file that leads through the gateway"));
    }

    /** Opens a WebSocket on which the portal answers each text. */
    public WebSocket heartbeats() {
        return http.newWebSocketBuilder()
                .header("origin", origin)
                .buildAsync(
                        URI.create(origin.replaceFirst("http", "ws") + "/api/heartbeat"), new WebSocket.Listener() {})
                .join();
    }

    /** Downloads a file. */
    public void get(String path) throws IOException, InterruptedException {
        send(HttpRequest.newBuilder(URI.create(origin + path)));
    }

    /** Makes a call as a page does. */
    public JsonNode post(String path, Map<String, String> body) throws IOException, InterruptedException {
        return JSON.readTree(send(HttpRequest.newBuilder(URI.create(origin + path))
                .header("origin", origin)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(
                    response.uri().getPath() + " answered " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    /** Ends its connections. */
    public void close() {
        http.shutdownNow();
    }
}
