package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.tls.ReloadedTls;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The site bremen, made by the commands of the quick start: the broker and portal m1, the host h1 in the pool office,
 * which simulates its sessions, the resource desktop, and the administrator's login on the machine "home".
 */
final class SetUpSite implements AutoCloseable {
    private final Path folder;
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final int portalPort = FreePorts.next(1);

    /** Other tests may run at the same time. */
    private final String network = "127." + ThreadLocalRandom.current().nextInt(10, 250) + "."
            + ThreadLocalRandom.current().nextInt(1, 250) + ".";

    private String created = "";
    private boolean hasThreeBrokers;

    SetUpSite(Path folder) {
        this.folder = folder;
    }

    void create() throws Exception {
        created = machine("m1").setUp("site create bremen --portal-listen " + portal("m1"));
        assertThat(created).contains("https://" + portal("m1") + "/", "usher console");
        assertThat(machine("h1").installXrdp().setUp(printed("host join \\S+ --pool office")))
                .contains("xrdp.ini.before-usher");
        usher(printed("login \\S+"));
        usher("resource create desktop --pool office");
        awaitPortal("m1");
    }

    /** Adds the brokers m2, with a portal, and m3, which keeps the gateway configuration that it has. Idempotent. */
    void addBrokers() throws Exception {
        if (hasThreeBrokers) {
            return;
        }
        hasThreeBrokers = true;
        String join = printed("broker join \\S+");
        assertThat(machine("m2").setUp(join + " --portal-listen " + portal("m2")))
                .contains("https://" + portal("m2") + "/");
        Path gateway = Files.createDirectories(machine("m3").root().resolve("etc/usher"))
                .resolve("gateway.yaml");
        Files.writeString(gateway, "# by hand\n");
        assertThat(machine("m3").setUp(join)).contains("Its existing gateway was not changed");
        assertThat(gateway).hasContent("# by hand");
        awaitPortal("m2");
        // A broker registers its address shortly after it has joined. Until the login lists it, --server with that
        // address would connect without the login's certificate.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(refreshLogin())
                        .contains(
                                machine("m2").address() + ":7400", machine("m3").address() + ":7400"));
    }

    /** Returns the login's brokers. It asks for new ones once a minute, and this spares the wait. */
    private String refreshLogin() throws IOException, InterruptedException {
        try (Stream<Path> files = Files.walk(machine("home").root())) {
            Path servers =
                    files.filter(file -> file.endsWith("servers")).findAny().orElseThrow();
            Files.setLastModifiedTime(servers, FileTime.fromMillis(0));
            usher("broker list");
            return Files.readString(servers);
        }
    }

    /** Returns a machine, and installs it at its first use. */
    Machine machine(String name) throws IOException {
        Machine machine = machines.get(name);
        if (machine == null) {
            machine = new Machine(name, folder.resolve(name), network + (machines.size() + 1))
                    .install(" --source simulate --host-endpoint 127.0.0.1:" + FreePorts.next(1));
            machines.put(name, machine);
        }
        return machine;
    }

    /** Runs a command as the administrator, and requires that it succeeds. */
    String usher(String command) throws IOException, InterruptedException {
        return machine("home").usher(command);
    }

    /** The part of the output of 'site create' that matches. */
    String printed(String pattern) {
        return find(created, pattern);
    }

    static String find(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(pattern + " in " + text).isTrue();
        return found.group();
    }

    /** Address and port of the portal of a machine. */
    String portal(String machine) throws IOException {
        return machine(machine).address() + ":" + portalPort;
    }

    /** A client that trusts the CA of that machine's portal. */
    HttpClient.Builder browser(String machine) throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        Path authority = machine(machine).root().resolve("var/lib/usher-gateway/portal-ca.crt");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(authority)}, null);
        return HttpClient.newBuilder().sslContext(tls);
    }

    void awaitPortal(String machine) throws IOException, GeneralSecurityException {
        HttpClient browser = browser(machine).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + portal(machine) + "/healthz"))
                .build();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> browser.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }

    /** The end of each service's log: the machines are gone when a failure is read. */
    String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (Machine machine : machines.values()) {
            logs.append(machine.lastLogLines());
        }
        return logs.toString();
    }

    @Override
    public void close() throws IOException {
        for (Machine machine : machines.values()) {
            machine.kill();
        }
    }
}
