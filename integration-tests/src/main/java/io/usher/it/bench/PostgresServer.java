package io.usher.it.bench;

import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One PostgreSQL server on loopback with its own real disk, for comparison with brokers that keep their sessions in a
 * database. It commits synchronously and has default settings otherwise.
 */
final class PostgresServer implements Servers, AutoCloseable {

    private static final Path PACKAGED = Path.of("/usr/lib/postgresql");
    private static final String OWNER = "postgres";
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final OsProcess process;
    private final Path folder;
    private final int port;

    private PostgresServer(OsProcess process, Path folder, int port) {
        this.process = process;
        this.folder = folder;
        this.port = port;
    }

    /** Whether PostgreSQL is installed. */
    static boolean isInstalled() {
        return programs().isPresent();
    }

    /** Returns the version, such as PostgreSQL 15.18. */
    static Optional<String> version() {
        return programs().map(folder -> {
            try {
                Process asked = new ProcessBuilder(folder.resolve("postgres").toString(), "--version").start();
                String text = new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                return text.replace("postgres (PostgreSQL)", "PostgreSQL")
                        .replaceAll("\\s*\\(.*", "")
                        .strip();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot ask PostgreSQL for its version", e);
            }
        });
    }

    /**
     * Starts a new empty server.
     *
     * @param log file for its output
     */
    static PostgresServer start(Path log) {
        try {
            // Not below the folder of the figures, which its own user may not be able to enter, and not in memory
            // either.
            Path folder = Files.createTempDirectory(Path.of("/var/tmp"), "usher-bench-postgres-");
            if (IS_ROOT) {
                run(List.of("chown", OWNER, folder.toString()), log);
            }
            Path data = folder.resolve("data");
            run(program("initdb", "-D", data.toString(), "-A", "trust", "-U", OWNER, "-E", "UTF8", "--no-locale"), log);
            int port = FreePorts.next(1);
            List<String> command = program("postgres", "-D", data.toString(), "-p", Integer.toString(port));
            for (String setting : List.of(
                    "listen_addresses=127.0.0.1", "unix_socket_directories=", "synchronous_commit=on", "fsync=on")) {
                command.addAll(List.of("-c", setting));
            }
            PostgresServer server = new PostgresServer(OsProcess.start("postgres", command, log), folder, port);
            Waiting.until("a PostgreSQL that answers", LIMIT, server::answers);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a folder for PostgreSQL", e);
        }
    }

    /** Opens a new connection. */
    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres", OWNER, "");
    }

    /** Process id of the server, which starts others: one for each connection, and helpers that come and go. */
    @Override
    public List<Long> pids() {
        return List.of(process.pid());
    }

    private boolean answers() {
        try (Connection connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    private static Optional<Path> programs() {
        if (!Files.isDirectory(PACKAGED)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(PACKAGED)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
                    .max(Path::compareTo);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look for PostgreSQL in " + PACKAGED, e);
        }
    }

    /** PostgreSQL refuses to run as root. Other users cannot switch, and run it as themselves. */
    private static List<String> program(String name, String... arguments) {
        List<String> command = new ArrayList<>();
        if (IS_ROOT) {
            command.addAll(List.of("setpriv", "--reuid=" + OWNER, "--regid=" + OWNER, "--clear-groups"));
        }
        command.add(programs().orElseThrow().resolve(name).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    private static void run(List<String> command, Path log) {
        int status = OsProcess.start(command.get(0), command, log).awaitEnd(LIMIT);
        if (status != 0) {
            throw new IllegalStateException(String.join(" ", command) + " ended with " + status + ", see " + log);
        }
    }

    @Override
    public void close() {
        process.stop(LIMIT);
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot delete " + file, e);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look into " + folder, e);
        }
    }
}
