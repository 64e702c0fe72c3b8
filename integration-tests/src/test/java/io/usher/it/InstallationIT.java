package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.TestCluster;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installation that {@code mvn package} lays out starts by its own script, with and without its class archive. */
class InstallationIT {
    private static final Path HOME = Path.of(System.getProperty("usher.home"));
    private static final String ARCHIVE = "lib/usher.jsa";
    private static final Path SOURCE = Path.of(System.getProperty("usher.source"));

    /** A pattern. Only the build of a Git checkout knows its commit. */
    private static final String VERSION =
            "1\\.1\\.0-SNAPSHOT" + (Files.exists(SOURCE.resolve(".git")) ? "\\+[0-9a-f]{8,}(\\.dirty)?" : "");

    /** Of a site that does not exist: a dry run asks no broker. */
    private static final String HOST_TOKEN =
            "usher_AQIGYnJlbWVuAQ9tMS5leGFtcGxlOjc0MDAgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
                    + "AAAAAAAAAAAOam9pblRva2Vucy83LTAQAAAAAAAAAAAAAAAAAAAAAEXjc-4";

    @Test
    void printsItsVersionAndNothingElse() {
        assertThat(run(HOME, "", "--version")).matches("usher " + VERSION + "\n");
    }

    @Test
    void startsFromTheClassArchiveThatTheBuildMade() {
        assertThat(run(HOME, "-Xlog:class+load", "--version").lines())
                .filteredOn(line -> line.matches(".* io\\.usher\\.[a-z.]+\\.Main source: .*"))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    @Test
    void showsABrokersVersionAndTakesTheClassesOfACallFromTheArchive(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.aCluster().withBrokers(1).startIn(folder)) {
            cluster.run(cluster.awaitPrimary(), "pool", "create", "office");
            assertThat(cluster.run(cluster.awaitPrimary(), "cluster", "status").output())
                    .containsPattern(" PRIMARY .* " + VERSION + "\n");

            List<String> loaded = run(
                            HOME,
                            "-Xlog:class+load",
                            "pool",
                            "list",
                            "--server",
                            cluster.endpoints().get(0).address())
                    .lines()
                    .filter(line -> line.contains(" source: "))
                    .toList();

            assertThat(loaded)
                    .anyMatch(line -> line.contains("io.usher.proto.v1.ListPoolsResponse "))
                    .anyMatch(line -> line.contains("picocli.CommandLine source: shared objects file"));
        }
    }

    @Test
    void worksElsewhereThoughTheArchiveDoesNot(@TempDir Path elsewhere) {
        copyTo(elsewhere);

        assertThat(run(elsewhere, "", "--version")).matches("usher " + VERSION + "\n");
    }

    @Test
    void pointsPamToAProgramThatIsThere(@TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("etc/xrdp")).resolve("xrdp.ini"), "[Globals]\n");
        Files.createFile(Files.createDirectories(root.resolve("etc/pam.d")).resolve("xrdp-sesman"));
        Path program = HOME.toRealPath().resolve("lib/check-one-time-password");

        String plan = run(
                HOME,
                "",
                "host",
                "join",
                HOST_TOKEN,
                "--pool=office",
                "--id=h1",
                "--address=127.0.0.1",
                "--root=" + root,
                "--dry-run");

        assertThat(plan).contains("expose_authtok " + program + "\n");
        assertThat(program).isExecutable();
    }

    @Test
    void worksWithAnArchiveThatIsNone(@TempDir Path elsewhere) throws IOException {
        copyTo(elsewhere);
        for (String content : List.of("", "nonsense", "nonsense".repeat(10_000))) {
            Files.writeString(elsewhere.resolve(ARCHIVE), content);

            assertThat(run(elsewhere, "", "--version")).matches("usher " + VERSION + "\n");
        }
    }

    /** Packages run the script while they install, and must not fail because of it. */
    @Test
    void warnsAndKeepsNoOldArchiveWhenTheDumpFails(@TempDir Path elsewhere) throws IOException {
        Path lib = Files.createDirectory(elsewhere.resolve("lib"));
        Path script = lib.resolve("archive-classes");
        Files.copy(HOME.resolve("lib/archive-classes"), script, StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(elsewhere.resolve(ARCHIVE), "of the release before");

        assertThat(run(new ProcessBuilder(script.toString()).redirectErrorStream(true), 0))
                .startsWith("warning: no class archive");
        assertThat(lib.toFile().list()).containsExactly("archive-classes");
    }

    /** Under cron there is none, and Java would make the same of jürgen and jörgen. */
    @Test
    void readsArgumentsAsTheyAreWhateverTheLocale() {
        String known = "C.UTF-8";
        String missing = "xx_XX.UTF-8";
        for (Map<String, String> locale : List.of(
                Map.<String, String>of(),
                Map.of("LC_ALL", "C"),
                Map.of("LANG", known),
                Map.of("LANG", missing),
                Map.of("LANG", known, "LC_TIME", missing))) {
            ProcessBuilder builder = new ProcessBuilder(
                            "bash",
                            "-c",
                            "\"$0\" queue $'j\\xc3\\xbcrgen'",
                            HOME.resolve("bin/usher").toString())
                    .redirectErrorStream(true);
            builder.environment().keySet().removeIf(name -> name.equals("LANG") || name.startsWith("LC_"));
            builder.environment().putAll(locale);

            assertThat(run(builder, 2)).as("%s", locale).startsWith("error: unknown command 'jürgen'");
        }
    }

    /** Without it, whoever vanished while data was on its way to them would count as connected for 15 minutes. */
    @Test
    void showsEveryServerWhereItsNativeCodeLies() throws IOException {
        Path folder = HOME.toRealPath().resolve("lib/native/META-INF/native");

        for (String program : List.of("server", "agent", "gateway")) {
            assertThat(run(HOME, "-XshowSettings:properties", program, "--help"))
                    .contains("java.library.path = " + folder)
                    .doesNotContain("noNative");
        }
    }

    /** Many servers do not allow running code from /tmp, where libraries would unpack it. */
    @Test
    void loadsNativeCodeWithoutUnpackingIt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        try (TestCluster cluster = TestCluster.aCluster()
                .withBrokers(1)
                .withJvmOptions("-Djava.io.tmpdir=" + file.resolve("no-folder"))
                .startIn(folder)) {
            long pid = cluster.awaitPrimary().pid().orElseThrow();

            assertThat(Files.readString(Path.of("/proc/" + pid + "/maps")))
                    .contains("/lib/native/META-INF/native/libnetty_transport_native_epoll");
        }
    }

    @Test
    void saysThatItIsAliveThoughOthersStall(@TempDir Path folder) throws Exception {
        int port = FreePorts.next(1);
        List<Socket> stalling = new ArrayList<>();
        try (TestCluster cluster = TestCluster.aCluster()
                .withBrokers(1)
                .with("monitoring.listen", "127.0.0.1:" + port)
                .startIn(folder)) {
            cluster.awaitPrimary();
            for (int i = 0; i < 8; i++) {
                // The monitoring port opens after the API.
                Socket socket = await().atMost(Duration.ofSeconds(60))
                        .ignoreException(ConnectException.class)
                        .until(() -> new Socket(InetAddress.getLoopbackAddress(), port), Socket::isConnected);
                stalling.add(socket);
                socket.getOutputStream().write('G');
            }

            HttpRequest question = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/livez"))
                    .timeout(Duration.ofSeconds(60))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(question, BodyHandlers.ofString())
                            .body())
                    .isEqualTo("ok\n");
        } finally {
            for (Socket socket : stalling) {
                socket.close();
            }
        }
    }

    /** Runs the script, and returns all that it printed. */
    @Test
    void namesAJavaThatIsTooOld(@TempDir Path jdk) throws IOException {
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"21.0.8\"\n");
        Path java = Files.createDirectory(jdk.resolve("bin")).resolve("java");
        Files.copy(Path.of("/bin/true"), java, StandardCopyOption.COPY_ATTRIBUTES);
        String usher = HOME.resolve("bin/usher").toString();

        String output = run(new ProcessBuilder("env", "JAVA_HOME=" + jdk, usher).redirectErrorStream(true), 1);

        assertThat(output).contains(java + " is older than Java 25");
    }

    private static String run(Path home, String jvmOptions, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("bin/usher").toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("USHER_JAVA_OPTS", jvmOptions);
        return run(builder, 0);
    }

    private static String run(ProcessBuilder builder, int expectedExit) {
        // The JDK that built it and made the archive, whichever is first on the path.
        builder.environment().put("JAVA_HOME", System.getProperty("usher.build.jdk"));
        try {
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(output).isEqualTo(expectedExit);
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    private static void copyTo(Path elsewhere) {
        try (Stream<Path> files = Files.walk(HOME)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = elsewhere.resolve(HOME.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
