package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The first day of a site, typed as the installation page has it. Each machine is a folder with a systemctl of its own
 * and an address of the loopback network; the host simulates its sessions.
 */
class JoinIT {
    private static final int PARTLY_DONE = 9;
    private static final String HOME = System.getProperty("usher.home");

    @TempDir
    private Path folder;

    /** Other tests may run at the same time. */
    private final String network = "127." + ThreadLocalRandom.current().nextInt(10, 250) + "."
            + ThreadLocalRandom.current().nextInt(1, 250) + ".";

    @BeforeEach
    void installFourMachines() throws IOException {
        for (String name : List.of("m1", "m2", "m3", "h1")) {
            Path programs = Files.createDirectories(machine(name).resolve("programs"));
            install(
                    programs.resolve("systemctl"),
                    Files.readString(Path.of(
                            System.getProperty("usher.source"), "broker-node/src/test/resources/systemd/systemctl")));
            install(programs.resolve("journalctl"), "#!/bin/sh\ntail -n 20 \"$(dirname \"$0\")/$2.log\"\n");
            Files.createDirectories(machine(name).resolve("run/systemd/system"));
            Files.createDirectories(machine(name).resolve("run/usher"));
            Files.writeString(programs.resolve("usher-broker.service"), unit(name, "server", "broker", ""));
            Files.writeString(programs.resolve("usher-gateway.service"), unit(name, "gateway", "gateway", ""));
        }
        Path xrdp = Files.createDirectories(machine("h1").resolve("etc/xrdp"));
        Files.writeString(xrdp.resolve("xrdp.ini"), "[Globals]\nport=3389\nsecurity_layer=negotiate\n");
        Files.writeString(machine("h1").resolve("programs/xrdp.service"), "exec sleep 600\n");
        String simulated = " --source simulate --host-endpoint 127.0.0.1:" + FreePorts.next(1);
        Files.writeString(
                machine("h1").resolve("programs/usher-agent.service"), unit("h1", "agent", "agent", simulated));
    }

    private static void install(Path program, String script) throws IOException {
        Files.writeString(program, script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String unit(Path machine, String command, String name, String flags) {
        return "export JAVA_HOME='" + System.getProperty("usher.build.jdk") + "' USHER_STORAGE_MINIMUM_FREE=64MiB"
                + " USHER_JAVA_OPTS='-XX:TieredStopAtLevel=1 -Xmx256m'\n"
                + "exec '" + HOME + "/bin/usher' " + command + " --config '" + machine + "/etc/usher/" + name + ".yaml'"
                + flags + "\n";
    }

    private String unit(String machine, String command, String name, String flags) {
        return unit(machine(machine), command, name, flags);
    }

    private Path machine(String name) {
        return folder.resolve(name);
    }

    @AfterEach
    void switchOff() throws IOException {
        for (String name : List.of("m1", "m2", "m3", "h1")) {
            kill(name);
        }
    }

    private void kill(String machine) throws IOException {
        try (Stream<Path> files = Files.list(machine(machine).resolve("programs"))) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".pid")).toList()) {
                Optional<ProcessHandle> process =
                        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
                if (process.isPresent()) {
                    process.get().destroyForcibly();
                    process.get().onExit().join();
                }
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void fiveCommandsMakeASiteThatOutlivesItsFirstMachine() throws Exception {
        String portal = network + "1:" + FreePorts.next(1);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(setUp("m1", 1, "site create bremen --portal-listen 127.0.0.1:" + taken.getLocalPort()))
                    .contains("There is no portal", "usher broker join");
        }
        String created = setUp("m1", 1, "site create bremen --portal-listen " + portal);
        assertThat(created).contains("https://" + portal + "/", "usher console");
        await().atMost(Duration.ofMinutes(1)).until(() -> health("m1", portal) == 200);
        String second = network + "2:" + FreePorts.next(1);
        assertThat(setUp("m2", 2, line(created, "broker join \\S+") + " --portal-listen " + second))
                .contains("https://" + second + "/");
        joinsAndKeepsItsGateway(line(created, "broker join \\S+"));
        String joined = setUp("h1", 4, line(created, "host join \\S+ --pool office"));
        assertThat(joined).contains("xrdp.ini.before-usher");
        usher(line(created, "login \\S+"));
        usher("resource create desktop --pool office");
        // Answered at once, also during an election.
        assertThat(loadedBy("pool list --stale").lines())
                .as("what people wait for")
                .anyMatch(line -> line.contains(" io.usher.proto.v1.ListPoolsResponse "))
                .noneMatch(line -> line.matches(".* (io.netty|sun.security.(ssl|x509)|java.util.jar.JarFile)\\b.*"));

        String session = usher("assign --user alice desktop -o name");
        kill("m1");

        assertThat(usher("assign --user alice desktop -o name")).isEqualTo(session);
        await().atMost(Duration.ofMinutes(1)).until(() -> health("m2", second) == 200);
        assertThat(usher("cluster status")).contains("PRIMARY", "SECONDARY", "NO-ANSWER");
        assertThat(setUp("h1", 4, "host leave --yes")).contains("remove host h1 from the site");
        assertThat(usher("host list -o name")).isBlank();
        assertThat(machine("h1").resolve("etc/xrdp/xrdp.ini")).content().contains("port=3389\n");
    }

    private void joinsAndKeepsItsGateway(String join) throws Exception {
        Path gateway =
                Files.createDirectories(machine("m3").resolve("etc/usher")).resolve("gateway.yaml");
        Files.writeString(gateway, "# by hand\n");

        assertThat(setUp("m3", 3, join)).contains("Its gateway stays as it is");

        assertThat(gateway).hasContent("# by hand");
    }

    /** Asks as a browser that trusts the authority which the command named. */
    private int health(String machine, String portal) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        Path authority = machine(machine).resolve("var/lib/usher-gateway/portal-ca.crt");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(authority)}, null);
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + portal + "/healthz"))
                .build();
        return HttpClient.newBuilder()
                .sslContext(tls)
                .build()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }

    private static String line(String printed, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        assertThat(found.find()).as(pattern + " in " + printed).isTrue();
        return found.group();
    }

    /** What root types on a machine. */
    private String setUp(String name, int number, String command) throws Exception {
        String names = command.contains("leave") ? "" : " --id " + name + " --address " + network + number;
        return run(machine(name), command + names + " --root " + machine(name));
    }

    /** What the administrator types at home. */
    private String usher(String command) throws Exception {
        return run(Files.createDirectories(folder.resolve("home")), command);
    }

    private String loadedBy(String command) throws Exception {
        Path home = folder.resolve("home");
        assertThat(tryOnce(home, command, "-Xlog:class+load")).isZero();
        return Files.readString(home.resolve("output.txt"));
    }

    /** A command that has waited long enough on a busy machine is repeated, as it says itself. */
    private String run(Path machine, String arguments) throws Exception {
        int exit = PARTLY_DONE;
        for (int attempt = 0; attempt < 3 && exit == PARTLY_DONE; attempt++) {
            exit = tryOnce(machine, arguments, "");
        }
        String text = Files.readString(machine.resolve("output.txt"), StandardCharsets.UTF_8);
        assertThat(exit).as(arguments + ": " + text).isZero();
        return text;
    }

    private static int tryOnce(Path machine, String arguments, String jvmOptions) throws Exception {
        List<String> command = new ArrayList<>(List.of(HOME + "/bin/usher"));
        command.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(machine.toFile())
                .redirectErrorStream(true)
                .redirectOutput(machine.resolve("output.txt").toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("usher.build.jdk"));
        builder.environment().put("USHER_JAVA_OPTS", jvmOptions);
        builder.environment().put("HOME", machine.toString());
        // A busy machine takes longer than people usually wait.
        builder.environment().put("USHER_TIMEOUT", "60s");
        builder.environment().remove("XDG_CONFIG_HOME");
        builder.environment().put("PATH", machine.resolve("programs") + ":" + System.getenv("PATH"));
        Process process = builder.start();
        assertThat(process.waitFor(4, TimeUnit.MINUTES)).as(arguments).isTrue();
        return process.exitValue();
    }
}
