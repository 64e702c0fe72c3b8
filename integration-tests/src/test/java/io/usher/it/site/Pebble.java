package io.usher.it.site;

import static org.awaitility.Awaitility.await;

import io.usher.it.signin.Squid;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import io.usher.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The ACME test CA of Let's Encrypt on loopback, with a DNS server that resolves every name to one address. */
final class Pebble implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final Path folder;
    private final List<Process> processes = new ArrayList<>();
    private final String api = HOST + ":" + FreePorts.next(1);
    private final String management = HOST + ":" + FreePorts.next(1);

    Pebble(Path folder) {
        this.folder = folder;
    }

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "pebble")));
    }

    /**
     * Starts both servers.
     *
     * @param validated where all validations go
     * @param lifetime of the certificates
     */
    void start(URI validated, Duration lifetime) throws Exception {
        Authority authority = Authority.create("Pebble API", Instant.now(), Duration.ofDays(1));
        Holder server = new Holder("pebble", List.of(), List.of(HOST, Squid.ACME));
        PemFiles.write(folder, "api", authority.issue(server, Purpose.SERVER, Instant.now(), Duration.ofDays(1)));
        PemFiles.writeCertificate(apiAuthority(), authority.credentials().certificate());
        Files.writeString(folder.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "%s", "managementListenAddress": "%s", "certificate": "api.crt",
                  "privateKey": "api.key", "tlsPort": %d, "certificateValidityPeriod": %d}}
                """.formatted(
                        api, management, validated.getPort(), lifetime.toSeconds()));
        String dns = HOST + ":" + FreePorts.next(1);
        run("pebble-challtestsrv -defaultIPv6= -http01= -https01= -tlsalpn01= -defaultIPv4=" + validated.getHost()
                + " -dns01=" + dns + " -management=" + HOST + ":" + FreePorts.next(1));
        run("pebble -config pebble.json -dnsserver " + dns);
        HttpClient http =
                HttpClient.newBuilder().sslContext(trusting(apiAuthority())).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + management + "/roots/0"))
                .build();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> http.send(request, BodyHandlers.ofFile(root())).statusCode() == 200);
    }

    private void run(String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(words.get(0) + ".log").toFile());
        // Nothing is random, and every order is validated anew.
        builder.environment()
                .putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_WFE_NONCEREJECT", "0", "PEBBLE_AUTHZREUSE", "0"));
        processes.add(builder.start());
    }

    /** The options of a setup command that make it order here, and never from a real CA. */
    String options() {
        return " --acme --acme-directory " + directory() + " --acme-ca " + apiAuthority();
    }

    String directory() {
        return "https://" + api + "/dir";
    }

    String directoryBehindProxy() {
        return directory().replace(HOST, Squid.ACME);
    }

    Path apiAuthority() {
        return folder.resolve("api-ca.crt");
    }

    /** The root of the certificates that it issues. */
    Path root() {
        return folder.resolve("root.crt");
    }

    static SSLContext trusting(Path authority) throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(authority)}, null);
        return tls;
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
