package io.usher.it.site;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.usher.it.signin.Squid;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A webhook that only {@link Squid} can find. */
final class ChatServer implements AutoCloseable {
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final TestCertificate certificate;
    private final HttpsServer server;

    ChatServer(Path folder) throws IOException, GeneralSecurityException {
        certificate = TestCertificate.of(Squid.CHAT, folder);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
        server.createContext("/", exchange -> {
            try (exchange) {
                bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(202, -1);
            }
        });
        server.start();
    }

    /** Returns the arguments of {@code usher site config set} for this server under a name. */
    String settings(String name) throws IOException {
        String url = "https://" + name + ":" + server.getAddress().getPort() + "/hook";
        return "webhook.format=teams --from-file webhook.ca=" + certificate.authority() + " --from-file webhook.url="
                + Files.writeString(certificate.folder().resolve("url"), url);
    }

    List<String> bodies() {
        return bodies;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
