package io.usher.node.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.config.Address;
import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class HealthCheckTest {

    @TempDir
    private Path directory;

    @Test
    void tellsAnRdpServerThatFailsFromOneThatIsNotRunning() throws IOException {
        HealthCheck check;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            check = RdpServerCheck.of(
                    Address.parse("127.0.0.1:" + server.getLocalPort()), ServerVerifier.NONE, Duration.ZERO);
            CompletableFuture<CheckResult> answered = CompletableFuture.supplyAsync(check.probe());
            try (Socket client = server.accept()) {
                client.getOutputStream().write(new byte[] {3, 0, 0, 4});
                assertThat(answered.join().cause()).isEmpty();
            }
            CompletableFuture<CheckResult> dropped = CompletableFuture.supplyAsync(check.probe());
            server.accept().close();
            assertThat(dropped.join().cause()).contains(Cause.CAUSE_RDP_SERVER_UNRESPONSIVE);
        }
        assertThat(check.probe().get().cause()).contains(Cause.CAUSE_RDP_SERVER_DOWN);
    }

    @Test
    void passesASessionManagerOnlyOnceItHasHandledAConnection() throws IOException {
        SocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
        List<SocketAddress> places = List.of(UnixDomainSocketAddress.of(directory.resolve("other")), address);
        AtomicBoolean isRunning = new AtomicBoolean(true);
        HealthCheck check = SesmanCheck.of(() -> places, isRunning::get, Duration.ZERO);
        try (ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
            CompletableFuture<CheckResult> result = CompletableFuture.supplyAsync(check.probe());
            try (SocketChannel client = server.accept()) {
                assertThat(client.read(ByteBuffer.allocate(1))).isEqualTo(-1);
                assertThat(result).isNotDone();
            }
            assertThat(result.join().cause()).isEmpty();
        }
        assertThat(check.probe().get().cause()).contains(Cause.CAUSE_SESSION_MANAGER_UNRESPONSIVE);
        isRunning.set(false);
        assertThat(check.probe().get().cause()).contains(Cause.CAUSE_SESSION_MANAGER_DOWN);
    }

    @Test
    void failsADirectoryOnlyIfItsFileSystemLacksSpace() {
        assertThat(DiskCheck.of(directory, 1).probe().get().cause()).isEmpty();
        assertThat(DiskCheck.of(directory.resolve("absent"), Long.MAX_VALUE)
                        .probe()
                        .get()
                        .cause())
                .isEmpty();
        assertThat(DiskCheck.of(Path.of("/proc"), Long.MAX_VALUE).probe().get().cause())
                .isEmpty();
        CheckResult full = DiskCheck.of(directory, Long.MAX_VALUE).probe().get();
        assertThat(full.cause()).contains(Cause.CAUSE_DISK);
        assertThat(full.detail()).startsWith(directory + " is full");
    }

    @Test
    void reportsTheFirstLineOfAProgramThatFails() {
        assertThat(run("sh", "-c", "echo fine").cause()).isEmpty();
        assertThat(run("sh", "-c", "echo no licence server; echo more >&2; exit 2"))
                .isEqualTo(CheckResult.failed(
                        Cause.CAUSE_PROGRAM, "the health program fails: no licence server (exit status 2)"));
        assertThat(run("sh", "-c", "printf '\\033\\377%0999d' 1; exit 1").detail())
                .hasSizeLessThanOrEqualTo(256)
                .doesNotContain("\033");
        assertThat(run(directory.resolve("absent").toString()).cause()).contains(Cause.CAUSE_PROGRAM);
    }

    @Test
    void failsAnRdpServerThatBelongsToAUser() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ServerVerifier refusing = connection -> {
                throw new ServerVerifier.ImpostorException(3390, 1001);
            };
            HealthCheck check =
                    RdpServerCheck.of(Address.parse("127.0.0.1:" + server.getLocalPort()), refusing, Duration.ZERO);
            assertThat(check.probe().get().detail()).contains("uid 1001");
        }
    }

    private static CheckResult run(String... program) {
        return ProgramCheck.of(List.of(program), Duration.ZERO).probe().get();
    }
}
