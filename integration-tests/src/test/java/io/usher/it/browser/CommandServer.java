package io.usher.it.browser;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.usher.it.client.Endpoint;
import io.usher.it.desktops.CommandLine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Runs the commands of {@code commands.mjs} in this JVM, where they cost a fraction of a process. */
final class CommandServer implements AutoCloseable {
    private final CommandLine usher;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    /** Unguessable, since a command can write files as the user of the test. */
    private final String path = "/" + UUID.randomUUID();

    CommandServer(List<Endpoint> brokers) throws IOException {
        usher = new CommandLine(brokers);
        server.createContext(path, this::run);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private void run(HttpExchange exchange) throws IOException {
        String[] words = new JsonMapper().readValue(exchange.getRequestBody(), String[].class);
        try {
            respond(exchange, 200, usher.run(words));
        } catch (IllegalStateException failed) {
            respond(exchange, 500, failed.toString());
        }
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
