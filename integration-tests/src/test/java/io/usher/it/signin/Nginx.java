package io.usher.it.signin;

import io.usher.it.cluster.OsProcess;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;

/** nginx as a reverse proxy on loopback: the settings of the manual, and otherwise its defaults. */
public final class Nginx implements AutoCloseable {
    /** The address from which it connects, so that a portal can tell it from a browser. */
    public static final String ADDRESS = "127.0.0.2";

    private final int port;
    private final OsProcess process;

    private Nginx(int port, OsProcess process) {
        this.port = port;
        this.process = process;
    }

    /** Skips the test on a machine without nginx. */
    public static void assumeInstalled() {
        ServerPrograms.find("nginx");
    }

    /**
     * Starts it with TLS on a free port.
     *
     * @param upstream the URL to which it passes requests
     * @param host the value of their Host header, such as {@code $host}
     */
    public static Nginx start(Path parent, String upstream, String host) throws IOException, GeneralSecurityException {
        Path folder = TestCertificate.of("127.0.0.1", parent).folder();
        int port = FreePorts.next(1);
        Path file = Files.writeString(
                folder.resolve("nginx.conf"),
                configuration(port, ADDRESS, upstream, host).replace("FOLDER", folder.toString()));
        List<String> command = List.of(ServerPrograms.find("nginx"), "-c", file.toString());
        return new Nginx(port, ServerPrograms.listening(command, port, parent.resolve("nginx.log")));
    }

    public int port() {
        return port;
    }

    /** Where browsers open it, with a slash at the end. */
    public String url() {
        return "https://127.0.0.1:" + port + "/";
    }

    @Override
    public void close() {
        process.stop(Duration.ofSeconds(30));
    }

    private static String configuration(int port, String address, String upstream, String host) {
        return """
                daemon off;
                master_process off;
                pid FOLDER/nginx.pid;
                error_log stderr;
                events {}
                http {
                  access_log off;
                  client_body_temp_path FOLDER/body;
                  proxy_temp_path FOLDER/proxy;
                  fastcgi_temp_path FOLDER/fastcgi;
                  uwsgi_temp_path FOLDER/uwsgi;
                  scgi_temp_path FOLDER/scgi;
                  server {
                    listen 127.0.0.1:%d ssl;
                    ssl_certificate FOLDER/server.crt;
                    ssl_certificate_key FOLDER/server.key;
                    location / {
                      proxy_bind %s;
                      proxy_pass %s;
                      proxy_set_header Host %s;
                      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                      proxy_set_header X-Forwarded-Proto $scheme;
                      proxy_http_version 1.1;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $http_connection;
                    }
                  }
                }
                """.formatted(port, address, upstream, host);
    }
}
