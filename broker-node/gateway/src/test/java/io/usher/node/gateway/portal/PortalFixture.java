package io.usher.node.gateway.portal;

import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.gateway.process.GatewayProcess;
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
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A gateway with a portal over TLS, a site of fakes behind it, and a browser before it. */
final class PortalFixture implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 60_000;

    final ServerSocket host = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    final FakeSite site = new FakeSite("127.0.0.1:" + host.getLocalPort());
    /** Shows and trusts the one certificate that portal and host have. */
    final SSLContext tls;

    final int port = FreePorts.next(1);
    final String origin = "https://127.0.0.1:" + port;
    final byte[] fingerprint;
    final HttpClient browser;

    private final GatewayProcess gateway;

    /** Gives a gateway more configuration, once the certificate in ca.crt can be shown. */
    interface MoreSettings {
        String yaml(SSLContext tls) throws IOException;
    }

    PortalFixture(Path folder) throws IOException, GeneralSecurityException {
        this(folder, tls -> "");
    }

    PortalFixture(Path folder, MoreSettings more) throws IOException, GeneralSecurityException {
        LoopbackTls own = new LoopbackTls(folder);
        tls = own.context;
        fingerprint = own.fingerprint;
        host.setSoTimeout(TIMEOUT_MILLIS);
        browser = HttpClient.newBuilder().sslContext(tls).build();
        Path file = Files.writeString(
                folder.resolve("gateway.yaml"), """
                brokers: ['%s']
                portal: {listen: '127.0.0.1:%d', resource: office, certificate: %s/portal.crt, key: %s/portal.key}
                """.formatted(site.address(), port, folder, folder) + more.yaml(tls));
        gateway = GatewayProcess.start(new GatewayConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config());
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(origin + path)).timeout(Duration.ofMillis(TIMEOUT_MILLIS));
    }

    /** A request as the portal's own pages send it. */
    HttpRequest.Builder post(String path, String cookie, JsonObject body) {
        return request(path)
                .header("origin", origin)
                .header("content-type", "application/json")
                .header("cookie", cookie)
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()));
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> signIn(String user, String password) throws IOException, InterruptedException {
        return send(post("/api/sign-in", "a=b", JsonObject.of("user", user, "password", password)));
    }

    /** Signs in, and returns the cookie. */
    String cookieOf(String user) throws IOException, InterruptedException {
        return cookie(signIn(user, FakeSite.PASSWORD), "usher");
    }

    /** Returns a cookie that a response sets, as a browser sends it. */
    static String cookie(HttpResponse<String> response, String name) {
        String header = response.headers().allValues("set-cookie").stream()
                .filter(value -> value.startsWith("__Host-" + name + "="))
                .findFirst()
                .orElseThrow();
        return header.substring(0, header.indexOf(';'));
    }

    String launch(String cookie) throws IOException, InterruptedException {
        return new JsonObject(send(post("/api/launch", cookie, JsonObject.of("resource", "office")))
                        .body())
                .getString("launch");
    }

    @Override
    public void close() throws IOException {
        gateway.close();
        site.close();
        host.close();
    }
}
