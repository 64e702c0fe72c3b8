package io.usher.it.signin;

import static org.junit.jupiter.api.Assumptions.abort;

import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and starts servers from Debian's packages. */
final class ServerPrograms {

    private ServerPrograms() {}

    /** Returns the path of a program by any of its names, or skips the test. Only root has /usr/sbin on the PATH. */
    static String find(String... names) {
        return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .flatMap(folder -> Stream.of(names).map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseGet(() -> abort("this test needs " + names[0] + "; scripts/test --full installs it"));
    }

    /** Starts a server, and waits until it listens at a port on loopback. */
    static OsProcess listening(List<String> command, int port, Path log) throws IOException {
        return listening(command, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), log);
    }

    /** The same for another loopback address. */
    static OsProcess listening(List<String> command, InetSocketAddress address, Path log) throws IOException {
        return start(command, log, process -> accepts(address));
    }

    /** The same for an IPv4 server that may be in another network namespace, where this process cannot connect. */
    static OsProcess listeningInItsNamespace(List<String> command, int port, Path log) throws IOException {
        String listener = ":%04X 00000000:0000 0A".formatted(port);
        return start(command, log, process -> sockets(process).contains(listener));
    }

    private static String sockets(OsProcess process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/net/tcp"));
        } catch (IOException e) {
            // It has ended, which the caller reports with its log.
            return "";
        }
    }

    private static OsProcess start(List<String> command, Path log, Predicate<OsProcess> listens) throws IOException {
        OsProcess process = OsProcess.start(command.get(0), command, log);
        Waiting.until(process + " listens", Duration.ofMinutes(1), () -> !process.isAlive() || listens.test(process));
        if (!process.isAlive()) {
            throw new AssertionError(command + " has ended:\n" + Files.readString(log));
        }
        return process;
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket probe = new Socket(address.getAddress(), address.getPort())) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
