package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.OsProcess;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the unit of systemd counts on when it starts a broker. */
class ServiceStartIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String JDK = System.getProperty("usher.build.jdk");

    @TempDir
    private Path folder;

    private final int port = FreePorts.next(3);
    private final List<OsProcess> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(OsProcess::kill);
    }

    @Test
    void aStartIsOverWhenTheBrokerServes() throws IOException {
        Path outputFile = folder.resolve("told");
        String socket = folder.resolve("notify").toString();
        start(
                outputFile,
                JDK + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                NotifySocket.class.getName(),
                socket);
        await().atMost(LIMIT).until(() -> Files.readString(outputFile).contains(NotifySocket.LISTENS));

        startBroker(folder.resolve("log"), "NOTIFY_SOCKET=" + socket);

        await().atMost(LIMIT).until(() -> Files.readString(outputFile).contains("READY=1"));
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(client.isConnected()).isTrue();
        }
    }

    /** With this status systemd does not start it again, which would bury the reason. */
    @Test
    void aRefusedFirstStartEndsWithItsReason() throws IOException {
        Files.createDirectory(folder.resolve("data"));
        Files.writeString(folder.resolve("data/letter.txt"), "Dear Anna");
        Path log = folder.resolve("log");

        assertThat(startBroker(log, "LANG=C.UTF-8").awaitEnd(LIMIT)).isEqualTo(72);

        List<String> lines = Files.readAllLines(log);
        assertThat(lines.get(lines.size() - 1)).contains("cannot start the server", "letter.txt");
    }

    private OsProcess startBroker(Path log, String variable) {
        return start(
                log,
                "env",
                variable,
                "JAVA_HOME=" + JDK,
                "USHER_JAVA_OPTS=-Xmx256m",
                Path.of(System.getProperty("usher.home"), "bin/usher").toString(),
                "server",
                "--broker-id=b1",
                "--storage-directory=" + folder.resolve("data"),
                "--storage-first-start",
                "--api-listen=127.0.0.1:" + port);
    }

    private OsProcess start(Path output, String... command) {
        OsProcess process = OsProcess.start(command[0], List.of(command), output);
        started.add(process);
        return process;
    }
}
